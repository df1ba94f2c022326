# CockroachDB's text logs (crdb-v1 and crdb-v2). Only public lines and the source were available, no cluster run for this. They tell of Raft only
# with `--vmodule=raft=2`. A node takes part in thousands of Raft groups, one for each range; of several one is told of.
name: cockroachdb
title: CockroachDB nodes with raft=2, one file a node
system: CockroachDB

dialect:
  dialect: cockroachdb
  base: etcd
  spelling: as-written

# After the place in the source come the tags, which may name a range and the replica that speaks, and in crdb-v2 a counter.
framings:
  - name: range
    regex: '^[IWEF](?<time>\d{6} \d\d:\d\d:\d\d\.\d+) \d+ \S+:\d+ .*?\[(?:[^\]]*,)?(?<group>r\d+)/(?<replica>\d+):[^\]]*\] (?:\d+ [ =!+|])?(?<message>.*)$'
    time: '%y%m%d %H:%M:%S.%f'
  - name: process
    regex: '^[IWEF](?<time>\d{6} \d\d:\d\d:\d\d\.\d+) \d+ \S+:\d+ .*?\[[^\]]*\] (?:\d+ [ =!+|])?(?<message>.*)$'
    time: '%y%m%d %H:%M:%S.%f'

continuation:
  - '^\s'

messages:
  MsgVote: ask
  MsgPreVote: ask
  MsgVoteResp: answer
  MsgPreVoteResp: answer
  MsgApp: append
  MsgAppResp: ok
  MsgHeartbeat: append
  MsgHeartbeatResp: ok
  MsgSnap: append
  MsgTimeoutNow: ask

# A replica has a number within its range, which sentences write in hexadecimal digits.
identities:
  - {match: '.', in: replica, id: '{replica}'}

rules:
  - name: start
    text: starting cockroach node
    emit: start
  - name: stopping
    match: '^received signal .(?<signal>\w+)'
    emit: {stopping: {reason: '{signal}'}}

  - name: role
    match: '^[0-9a-f]+ became (?<role>follower|pre-candidate|candidate|leader) at term (?<term>\d+)$'
    emit: {role: {role: '{role}', term: '{term}'}}
  - name: election timer
    match: '^[0-9a-f]+ is starting a new election at term (?<term>\d+)$'
    emit:
      - {timeout: {name: election, term: '{term}'}}
      - {reason: {says: {code: timeout}}}
  - name: leader without quorum
    match: '^[0-9a-f]+ stepped down to follower since quorum is not active$'
    emit: {reason: {text: quorum is not active, says: {code: heard-no-majority}}}
  - name: configuration
    match: '^[0-9a-f]+ switched to configuration voters=\((?<voters>\d[\d ]*)\)(?: learners=\((?<learners>\d[\d ]*)\))?$'
    emit: {membership: {voters: '{voters}', learners: '{learners}'}}

  # Votes and questions before a candidacy. In the brackets stands the last entry of the log: first that of the replica that prints, then that of
  # the candidate. A question prints the term of its sender, its answer that of the voter: so their key is another.
  - name: vote requested
    match: '\[logterm: (?<logterm>\d+), index: (?<index>\d+)\] sent (?<type>MsgVote|MsgPreVote) request to (?<to>[0-9a-f]+) at term (?<term>\d+)$'
    emit:
      send: {type: '{type}', to: '{to | from-hex}', term: '{term}', key: "{type | find 'PreVote'}", says: {last: ['{index}', '{logterm}']}}
  - name: vote granted
    match: '\] cast (?<type>MsgVote|MsgPreVote) for (?<from>[0-9a-f]+) \[logterm: (?<theirterm>\d+), index: (?<theirindex>\d+)\] at term (?<term>\d+)$'
    emit:
      - {receive: {type: '{type}', from: '{from | from-hex}', term: '{term}', key: "{type | find 'PreVote'}", says: {last: ['{theirindex}', '{theirterm}']}}}
      - {send: {type: '{type}Resp', to: '{from | from-hex}', term: '{term}', key: "{type | find 'PreVote'}", verdict: yes}}
  - name: vote refused
    match: '\] rejected (?<type>MsgVote|MsgPreVote) from (?<from>[0-9a-f]+) \[logterm: (?<theirterm>\d+), index: (?<theirindex>\d+)\] at term (?<term>\d+)$'
    emit:
      - {receive: {type: '{type}', from: '{from | from-hex}', term: '{term}', key: "{type | find 'PreVote'}", says: {last: ['{theirindex}', '{theirterm}']}}}
      - {send: {type: '{type}Resp', to: '{from | from-hex}', term: '{term}', key: "{type | find 'PreVote'}", verdict: no}}
  # The term of an ignored request is its receiver's.
  - name: vote ignored
    match: '\] ignored (?<type>MsgVote|MsgPreVote) from (?<from>[0-9a-f]+) \[[^\]]*\] at term \d+: lease is not expired'
    emit: {receive: {type: '{type}', from: '{from | from-hex}', key: "{type | find 'PreVote'}", detail: 'ignored: lease not expired'}}
  - name: refusal received
    match: ' received (?<type>MsgVoteResp|MsgPreVoteResp) rejection from (?<from>[0-9a-f]+) at term (?<term>\d+)$'
    emit: {receive: {type: '{type}', from: '{from | from-hex}', term: '{term}', key: "{type | find 'PreVote'}", verdict: no}}
  - name: vote received
    match: ' received (?<type>MsgVoteResp|MsgPreVoteResp) from (?<from>[0-9a-f]+) at term (?<term>\d+)$'
    emit: {receive: {type: '{type}', from: '{from | from-hex}', term: '{term}', key: "{type | find 'PreVote'}", verdict: yes}}
  # A node answers a leader in a higher term only to turn it down.
  - name: higher term, to a leader
    match: '\[term: \d+\] received a (?<type>MsgAppResp|MsgHeartbeatResp) message with higher term from (?<from>[0-9a-f]+) \[term: (?<term>\d+)\]'
    emit:
      - {receive: {type: '{type}', from: '{from | from-hex}', term: '{term}', verdict: no, detail: stale term}}
      - {reason: {says: {code: higher-term, peer: '{from | from-hex}', because: true}}}
  # Followed by a role, and by "cast" or "rejected" for the same message: one receipt.
  - name: higher term
    match: '\[term: \d+\] received a (?<type>Msg\w+) message with higher term from (?<from>[0-9a-f]+) \[term: (?<term>\d+)\]'
    emit:
      - {receive: {type: '{type}', from: '{from | from-hex}', term: '{term}', key: "{type | find 'PreVote'}", merge: next}}
      - {reason: {says: {code: higher-term, peer: '{from | from-hex}', because: true}}}
