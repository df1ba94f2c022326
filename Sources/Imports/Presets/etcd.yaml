# Logs of etcd 2 to 3.6 (and of other users of its raft library), at info or debug level. Clusters were run of 3.4 and 3.5; of the others
# only public lines were available.
# How to read this file: docs/mapping-files.md. The sentences are the same in all framings.
name: etcd
title: etcd 2 to 3.6 server logs (zap JSON, zap console, capnslog), one file a node
system: etcd

dialect:
  dialect: etcd
  spelling: as-written
  capabilities:
    election:
      asks: MsgVote
      answers: MsgVoteResp
      probes: [MsgPreVote, MsgPreVoteResp]
    log:
      appends: [MsgApp, MsgHeartbeat, MsgSnap]
      acknowledges: [MsgAppResp, MsgHeartbeatResp]
      heartbeats: [MsgHeartbeat, MsgHeartbeatResp]
  strip: {question: writes, nobody: nobody, asks: writer}
  # The roles of the plain dialect. Why a node enters one is told as before logs gave codes of reasons, all of which are in the fields.
  machine:
    tells: candidacies
    when: roles
    nouns: true
    states:
      - role: follower
        look: plain
        enters:
          - {reason: heard-no-majority}
          - {from: none, cause: starts}
          - {newer: true, cause: "newer {era}"}
          - {cause: stands down}
      - {role: pre-candidate, when: seen, look: probing, enters: [{cause: "asks for {pre-votes}"}]}
      - {role: candidate, look: trying, enters: [{cause: "stands for {election}"}]}
      - {role: leader, look: ruling, enters: [{cause: is elected}]}
    ways:
      - {from: follower, to: candidate, cause: times out, unless: pre-candidate}
      - {from: follower, to: pre-candidate, cause: times out}
      # Pre-votes that are asked for again change no state, and are not read: that way must not be drawn as one that was not taken.
      - {from: pre-candidate, to: candidate, cause: "{pre-votes} of a majority"}
      - {from: pre-candidate, to: follower, cause: "hears of {a leader}"}
      - {from: candidate, to: pre-candidate, cause: times out again}
      - {from: candidate, to: candidate, cause: times out again, unless: pre-candidate}
      - {from: candidate, to: leader, cause: "{votes} of a majority"}
      - {from: candidate, to: follower, cause: "hears of {a leader} or a newer {era}"}
      - {from: leader, to: follower, cause: "hears of a newer {era}"}

framings:
  - name: zap JSON
    json: {time: ts, message: msg}
    requires: [level]
  - name: zap JSON, epoch
    json: {time: ts, message: msg}
    time: epoch
    requires: [level]
  - name: capnslog, raft lines
    regex: '^raft(?<time>\d{4}/\d\d/\d\d \d\d:\d\d:\d\d) (?<level>[A-Z]+): (?<message>.*)$'
  - name: capnslog
    regex: '^(?<time>\d{4}-\d\d-\d\d \d\d:\d\d:\d\d(?:\.\d+)?) (?:\[[^\]]*\] )?(?<level>[A-Z]) \| (?:(?<package>[\w/.-]+): )?(?<message>.*)$'
  - name: zap console
    regex: '^(?<time>\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:?\d\d))\s+(?<level>debug|info|warn|error|dpanic|panic|fatal|DEBUG|INFO|WARN|ERROR|DPANIC|PANIC|FATAL)\s+(?:[\w.-]+\s+)?(?:[^\s:]+\.go:\d+\s+)(?<message>[^\t]*)(?:\t(?<fields>\{.*))?$'

continuation:
  - '^\s'
  - '^goroutine '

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
  MsgProp: client
  MsgReadIndex: client
  MsgReadIndexResp: ok

identities:
  - {match: '^[0-9a-f]+$', in: local-member-id, id: '{local-member-id}'}
  - {match: '^newRaft (?<id>[0-9a-f]+) \[', id: '{id}'}
  - match: '^(?:raft\.node: )?(?<id>[0-9a-f]{6,16}) (?:became|is starting|elected|changed|lost|\[logterm|\[term|received|has received|stepped|switched)'
    id: '{id}'
  - {text: [starting local member, restarting local member, published local member to cluster through raft], id: '{local-member-id}'}
  - {match: '^(?:re)?starting member (?<id>[0-9a-f]+) in cluster', id: '{id}'}
  - {text: starting an etcd server, id: '{name}'}
  - {match: '^name = (?<name>\S+)$', when: {package: embed}, id: '{name}'}
  - {match: '^published \{Name:(?<name>\S+) ClientURLs', id: '{name}'}
  # What other nodes are called, for logs that lack a file for every node: ids have addresses, and addresses names.
  - {text: starting an etcd server, id: '{name}', name: '{name}'}
  - {match: '^name = (?<name>\S+)$', when: {package: embed}, id: '{name}', name: '{name}'}
  - {text: starting an etcd server, in: initial-cluster, match: '(?<name>[^,=]+)=\w+://(?<address>[^,]+)', scan: true, id: '{address}', name: '{name}', member: true}
  - {text: added member, id: '{added-peer-id}', also: "{added-peer-peer-urls | find '//([^\"/]+)'}", member: true}
  - {match: '^added member (?<id>[0-9a-f]+) \[\w+://(?<address>[^\] /]+)', id: '{id}', also: '{address}', member: true}
  - {text: published local member to cluster through raft, id: '{local-member-id}', name: "{local-member-attributes | find 'Name:([^ }]+)'}"}

rules:
  # Roles and terms
  - name: role
    match: '^[0-9a-f]+ became (?<role>follower|pre-candidate|candidate|leader) at term (?<term>\d+)$'
    emit: {role: {role: '{role}', term: '{term}'}}
  - name: election timer
    match: '^[0-9a-f]+ is starting a new election at term (?<term>\d+)$'
    emit:
      - {timeout: {name: election, term: '{term}', by: '{setting.election}', expected: '{setting.heartbeat}'}}
      - {reason: {says: {code: timeout}}}
  - name: leader elected
    match: '^raft\.node: [0-9a-f]+ elected leader (?<leader>[0-9a-f]+) at term (?<term>\d+)$'
    emit: {leader: {change: elected, leader: '{leader}', term: '{term}'}}
  - name: leader changed
    match: '^raft\.node: [0-9a-f]+ changed leader from [0-9a-f]+ to (?<leader>[0-9a-f]+) at term (?<term>\d+)$'
    emit: {leader: {change: changed, leader: '{leader}', term: '{term}'}}
  - name: leader lost
    match: '^raft\.node: [0-9a-f]+ lost leader (?<leader>[0-9a-f]+) at term (?<term>\d+)$'
    emit: {leader: {change: lost, leader: '{leader}', term: '{term}'}}
  - name: leader without quorum
    match: '^[0-9a-f]+ stepped down to follower since quorum is not active$'
    emit:
      - {note: {text: steps down without a quorum}}
      - {reason: {text: quorum is not active, says: {code: heard-no-majority}}}

  # Who takes part. Voters are printed as decimal numbers, everything else as hexadecimal ones. While two configurations are
  # in force the line names both ("voters=(…)&&(…)"), and nothing is said.
  - name: configuration
    match: '^[0-9a-f]+ switched to configuration voters=\((?<voters>\d[\d ]*)\)(?: learners=\((?<learners>\d[\d ]*)\))?$'
    emit: {membership: {voters: '{voters | hex}', learners: '{learners | hex}'}}

  # Votes. "sent" is an intention: the transport may drop the message when the peer is inactive. In the brackets stands the
  # last entry of the log: first that of the node which prints, then that of the candidate.
  - name: vote request sent
    match: '(?:\[logterm: (?<logterm>\d+), index: (?<index>\d+)\] )?sent (?<type>MsgVote) request to (?<to>[0-9a-f]+) at term (?<term>\d+)$'
    emit: {send: {type: '{type}', to: '{to}', term: '{term}', says: {last: ['{index}', '{logterm}']}}}
  # A pre-vote prints its sender's own term and carries the next; the voter prints its own. So the term is no key.
  - name: pre-vote request sent
    match: '(?:\[logterm: (?<logterm>\d+), index: (?<index>\d+)\] )?sent (?<type>MsgPreVote) request to (?<to>[0-9a-f]+) at term (?<term>\d+)$'
    emit: {send: {type: '{type}', to: '{to}', term: '{term}', key: pre-vote, detail: 'would be term {term | plus 1}', says: {last: ['{index}', '{logterm}'], asked: '{term | plus 1}'}}}
  - name: vote granted
    match: 'vote: [0-9a-f]+\] cast (?<type>MsgVote) for (?<from>[0-9a-f]+) \[(?:logterm: (?<theirterm>\d+), index: (?<theirindex>\d+)|[^\]]*)\] at term (?<term>\d+)$'
    emit:
      - {receive: {type: '{type}', from: '{from}', term: '{term}', says: {last: ['{theirindex}', '{theirterm}']}}}
      - {send: {type: '{type}Resp', to: '{from}', term: '{term}', verdict: yes, says: {vote: '{from}'}}}
  - name: pre-vote granted
    match: 'vote: [0-9a-f]+\] cast (?<type>MsgPreVote) for (?<from>[0-9a-f]+) \[(?:logterm: (?<theirterm>\d+), index: (?<theirindex>\d+)|[^\]]*)\] at term (?<term>\d+)$'
    emit:
      - {receive: {type: '{type}', from: '{from}', key: pre-vote, says: {last: ['{theirindex}', '{theirterm}']}}}
      - {send: {type: '{type}Resp', to: '{from}', term: '{term}', key: pre-vote, verdict: yes}}
  - name: vote refused, log behind
    match: '\[logterm: (?<logterm>\d+), index: (?<index>\d+), vote: (?:0|(?<vote>[0-9a-f]+))\] rejected (?<type>MsgVote) from (?<from>[0-9a-f]+) \[logterm: (?<theirterm>\d+), index: (?<theirindex>\d+)\] at term (?<term>\d+)$'
    less: [['{theirterm}', '{theirindex}'], ['{logterm}', '{index}']]
    emit:
      - {receive: {type: '{type}', from: '{from}', term: '{term}', says: {last: ['{theirindex}', '{theirterm}']}}}
      - {send: {type: '{type}Resp', to: '{from}', term: '{term}', verdict: no, detail: log behind, says: {code: log-behind, vote: '{vote}'}}}
  - name: vote refused, already voted
    match: 'vote: (?<vote>[0-9a-f]{2,})\] rejected (?<type>MsgVote) from (?<from>[0-9a-f]+) \[(?:logterm: (?<theirterm>\d+), index: (?<theirindex>\d+)|[^\]]*)\] at term (?<term>\d+)$'
    emit:
      - {receive: {type: '{type}', from: '{from}', term: '{term}', says: {last: ['{theirindex}', '{theirterm}']}}}
      - {send: {type: '{type}Resp', to: '{from}', term: '{term}', verdict: no, detail: 'already voted for {vote | node}', says: {code: already-voted, vote: '{vote}'}}}
  - name: vote refused
    match: 'vote: [0-9a-f]+\] rejected (?<type>MsgVote) from (?<from>[0-9a-f]+) \[(?:logterm: (?<theirterm>\d+), index: (?<theirindex>\d+)|[^\]]*)\] at term (?<term>\d+)$'
    emit:
      - {receive: {type: '{type}', from: '{from}', term: '{term}', says: {last: ['{theirindex}', '{theirterm}']}}}
      - {send: {type: '{type}Resp', to: '{from}', term: '{term}', verdict: no}}
  - name: pre-vote refused, log behind
    match: '\[logterm: (?<logterm>\d+), index: (?<index>\d+), vote: [0-9a-f]+\] rejected (?<type>MsgPreVote) from (?<from>[0-9a-f]+) \[logterm: (?<theirterm>\d+), index: (?<theirindex>\d+)\] at term (?<term>\d+)$'
    less: [['{theirterm}', '{theirindex}'], ['{logterm}', '{index}']]
    emit:
      - {receive: {type: '{type}', from: '{from}', key: pre-vote, says: {last: ['{theirindex}', '{theirterm}']}}}
      - {send: {type: '{type}Resp', to: '{from}', term: '{term}', key: pre-vote, verdict: no, detail: log behind, says: {code: log-behind}}}
  - name: pre-vote refused
    match: 'vote: [0-9a-f]+\] rejected (?<type>MsgPreVote) from (?<from>[0-9a-f]+) \[(?:logterm: (?<theirterm>\d+), index: (?<theirindex>\d+)|[^\]]*)\] at term (?<term>\d+)$'
    emit:
      - {receive: {type: '{type}', from: '{from}', key: pre-vote, says: {last: ['{theirindex}', '{theirterm}']}}}
      - {send: {type: '{type}Resp', to: '{from}', term: '{term}', key: pre-vote, verdict: no}}
  # The term of an ignored request is its receiver's, so it says nothing about the message.
  - name: vote ignored
    match: 'ignored (?<type>MsgVote) from (?<from>[0-9a-f]+) \[(?:logterm: (?<theirterm>\d+), index: (?<theirindex>\d+)|[^\]]*)\] at term \d+: lease is not expired'
    emit: {receive: {type: '{type}', from: '{from}', detail: 'ignored: lease not expired', says: {last: ['{theirindex}', '{theirterm}']}}}
  - name: pre-vote ignored
    match: 'ignored (?<type>MsgPreVote) from (?<from>[0-9a-f]+) \[(?:logterm: (?<theirterm>\d+), index: (?<theirindex>\d+)|[^\]]*)\] at term \d+: lease is not expired'
    emit: {receive: {type: '{type}', from: '{from}', key: pre-vote, detail: 'ignored: lease not expired', says: {last: ['{theirindex}', '{theirterm}']}}}
  # A node answers a leader in a higher term only to turn it down.
  - name: higher term, to a leader
    match: '\[term: \d+\] received a (?<type>MsgAppResp|MsgHeartbeatResp) message with higher term from (?<from>[0-9a-f]+) \[term: (?<term>\d+)\]$'
    emit:
      - {receive: {type: '{type}', from: '{from}', term: '{term}', verdict: no, detail: stale term}}
      - {reason: {says: {code: higher-term, peer: '{from}', because: true}}}
  # Followed by "became follower", and by "cast" or "rejected" for the same message: one receipt.
  - name: higher term
    match: '\[term: \d+\] received a (?<type>Msg(?:App|Heartbeat|Vote|VoteResp|Snap|TimeoutNow|Prop|ReadIndex|ReadIndexResp|TransferLeader)) message with higher term from (?<from>[0-9a-f]+) \[term: (?<term>\d+)\]$'
    emit:
      - {receive: {type: '{type}', from: '{from}', term: '{term}', merge: next}}
      - {reason: {says: {code: higher-term, peer: '{from}', because: true}}}
  - name: higher term, pre-vote
    match: '\[term: \d+\] received a (?<type>MsgPreVote|MsgPreVoteResp) message with higher term from (?<from>[0-9a-f]+) \[term: (?<term>\d+)\]$'
    emit:
      - {receive: {type: '{type}', from: '{from}', key: pre-vote, merge: next}}
      # A question before a candidacy never changes a term.
      - when: {type: MsgPreVoteResp}
        reason: {says: {code: higher-term, peer: '{from}', because: true}}
  - name: stale term, pre-vote
    match: 'ignored a (?<type>MsgPreVote|MsgPreVoteResp) message with lower term from (?<from>[0-9a-f]+) \[term: (?<term>\d+)\]$'
    emit: {receive: {type: '{type}', from: '{from}', key: pre-vote, detail: 'ignored: stale term'}}
  - name: stale term
    match: 'ignored a (?<type>\w+) message with lower term from (?<from>[0-9a-f]+) \[term: (?<term>\d+)\]$'
    emit: {receive: {type: '{type}', from: '{from}', term: '{term}', detail: 'ignored: stale term'}}
  - name: vote refusal received
    match: 'received (?<type>MsgVoteResp) rejection from (?<from>[0-9a-f]+) at term (?<term>\d+)$'
    emit: {receive: {type: '{type}', from: '{from}', term: '{term}', verdict: no}}
  - name: vote received
    match: 'received (?<type>MsgVoteResp) from (?<from>[0-9a-f]+) at term (?<term>\d+)$'
    emit: {receive: {type: '{type}', from: '{from}', term: '{term}', verdict: yes}}
  - name: pre-vote refusal received
    match: 'received (?<type>MsgPreVoteResp) rejection from (?<from>[0-9a-f]+) at term (?<term>\d+)$'
    emit: {receive: {type: '{type}', from: '{from}', key: pre-vote, verdict: no}}
  - name: pre-vote received
    match: 'received (?<type>MsgPreVoteResp) from (?<from>[0-9a-f]+) at term (?<term>\d+)$'
    emit: {receive: {type: '{type}', from: '{from}', key: pre-vote, verdict: yes}}
  - name: tally
    match: 'has received (?<yes>\d+) (?<type>\w+) votes and (?<no>\d+) vote rejections$'
    emit: {note: {text: '{yes} votes for, {no} against'}}

  # Until 3.0 the lines of an election name no type of message, and there are no pre-votes.
  - name: vote request sent, until 3.0
    match: '\[logterm: (?<logterm>\d+), index: (?<index>\d+)\] sent vote request to (?<to>[0-9a-f]+) at term (?<term>\d+)$'
    emit: {send: {type: MsgVote, to: '{to}', term: '{term}', says: {last: ['{index}', '{logterm}']}}}
  - name: vote granted, until 3.0
    match: '\] voted for (?<from>[0-9a-f]+) \[logterm: (?<theirterm>\d+), index: (?<theirindex>\d+)\] at term (?<term>\d+)$'
    emit:
      - {receive: {type: MsgVote, from: '{from}', term: '{term}', says: {last: ['{theirindex}', '{theirterm}']}}}
      - {send: {type: MsgVoteResp, to: '{from}', term: '{term}', verdict: yes, says: {vote: '{from}'}}}
  - name: vote refused, until 3.0
    match: '\] rejected vote from (?<from>[0-9a-f]+) \[logterm: (?<theirterm>\d+), index: (?<theirindex>\d+)\] at term (?<term>\d+)$'
    emit:
      - {receive: {type: MsgVote, from: '{from}', term: '{term}', says: {last: ['{theirindex}', '{theirterm}']}}}
      - {send: {type: MsgVoteResp, to: '{from}', term: '{term}', verdict: no}}
  - name: vote ignored, until 3.0
    match: '\] ignored vote from (?<from>[0-9a-f]+) \[logterm: (?<theirterm>\d+), index: (?<theirindex>\d+)\] at term \d+: lease is not expired'
    emit: {receive: {type: MsgVote, from: '{from}', detail: 'ignored: lease not expired', says: {last: ['{theirindex}', '{theirterm}']}}}
  - name: vote refusal received, until 3.0
    match: ' received vote rejection from (?<from>[0-9a-f]+) at term (?<term>\d+)$'
    emit: {receive: {type: MsgVoteResp, from: '{from}', term: '{term}', verdict: no}}
  - name: vote received, until 3.0
    match: ' received vote from (?<from>[0-9a-f]+) at term (?<term>\d+)$'
    emit: {receive: {type: MsgVoteResp, from: '{from}', term: '{term}', verdict: yes}}

  # Leadership transfer
  - name: transfer begins
    match: '\[term (?<term>\d+)\] starts to transfer leadership to (?<to>[0-9a-f]+)$'
    emit:
      - {note: {text: 'transfers leadership to {to | node}'}}
      - {transfer: {to: '{to}', term: '{term}'}}
  - name: transfer sent
    match: 'sends MsgTimeoutNow to (?<to>[0-9a-f]+) (?:immediately|after)'
    emit: {send: {type: MsgTimeoutNow, to: '{to}', key: transfer}}
  - name: transfer received
    match: '\[term (?<term>\d+)\] received MsgTimeoutNow from (?<from>[0-9a-f]+) and starts an election'
    emit:
      - {receive: {type: MsgTimeoutNow, from: '{from}', key: transfer}}
      - {reason: {says: {code: transfer, peer: '{from}', because: true}}}

  # The log
  - name: append refused
    match: '\[logterm: \d+, index: \d+\] rejected MsgApp \[logterm: (?<logterm>\d+), index: (?<index>\d+)\] from (?<from>[0-9a-f]+)$'
    emit:
      - {receive: {type: MsgApp, from: '{from}', term: '{last.term}', key: 'index {index}', detail: 'after index {index}', says: {previous: ['{index}', '{logterm}']}}}
      - {send: {type: MsgAppResp, to: '{from}', term: '{last.term}', key: 'index {index}', verdict: no, detail: 'log does not match at {index}', says: {code: log-mismatch, index: '{index}'}}}
  - name: append refusal received
    match: 'received MsgAppResp\((?:MsgApp was )?rejected, (?:lastindex|hint): [^)]*\) from (?<from>[0-9a-f]+) for index (?<index>\d+)$'
    emit: {receive: {type: MsgAppResp, from: '{from}', term: '{last.term}', key: 'index {index}', verdict: no, detail: 'log does not match at {index}', says: {code: log-mismatch, index: '{index}'}}}
  - name: conflict
    match: '^found conflict at index (?<index>\d+) \[existing term: (?<term>\d+), conflicting term: (?<newterm>\d+)\]$'
    emit:
      - {log: {change: truncate, index: '{index}', term: '{term}'}}
      - {note: {text: 'overwrites entry {index} of term {term} with one of term {newterm}'}}

  # Links
  - name: peer inactive
    text: peer became inactive (message send to peer failed)
    emit: {link: {state: down, peer: '{peer-id}', name: peer inactive}}
  - name: peer active
    text: peer became active
    emit: {link: {state: up, peer: '{peer-id}'}}
  # A process that stops ends its streams as HTTP has it; those of one that dies break off in the middle.
  - name: stream lost
    text: lost TCP streaming connection with remote peer
    emit: {link: {state: down, peer: '{remote-peer-id}', name: stream lost, clean: "{error | find '^(unexpected|EOF)(?: EOF)?$' | map unexpected=false EOF=true}"}}
  - name: stream established
    text: established TCP streaming connection with remote peer
    emit: {link: {state: up, peer: '{remote-peer-id}'}}
  # A probe tells of its last try, which may lie before the link came back.
  - name: probe failed
    text: [prober detected unhealthy status, failed to reach the peer URL]
    emit: {link: {state: down, peer: '{remote-peer-id, remote-member-id}', name: probe failed, stale: true}}
  - name: peer inactive, capnslog
    match: '^peer (?<peer>[0-9a-f]+) became inactive'
    emit: {link: {state: down, peer: '{peer}', name: peer inactive}}
  - name: peer active, capnslog
    match: '^peer (?<peer>[0-9a-f]+) became active'
    emit: {link: {state: up, peer: '{peer}'}}
  - name: stream lost, capnslog
    match: '^lost the TCP streaming connection with peer (?<peer>[0-9a-f]+)'
    emit: {link: {state: down, peer: '{peer}', name: stream lost}}
  - name: stream broken, capnslog
    match: '^failed to read (?<peer>[0-9a-f]+) on stream .* \(unexpected EOF\)$'
    emit: {link: {state: down, peer: '{peer}', name: stream lost, clean: false}}
  - name: stream established, capnslog
    match: '^established a TCP streaming connection with peer (?<peer>[0-9a-f]+)'
    emit: {link: {state: up, peer: '{peer}'}}
  - name: probe failed, capnslog
    match: '^(?:health check for peer (?<probed>[0-9a-f]+) could not connect|failed to reach the peerURL\([^)]*\) of member (?<peer>[0-9a-f]+))'
    emit: {link: {state: down, peer: '{probed, peer}', name: probe failed, stale: true}}
  - name: message not sent
    match: '^[0-9a-f]+ failed to send message to (?<to>[0-9a-f]+) because it is unreachable'
    emit: {link: {state: down, peer: '{to}', name: unreachable}}

  # Start and stop. The first line of a start counts, whichever of these it is.
  - name: arguments
    text: 'Running: '
    emit: start
  - name: no default host
    text: failed to detect default host
    emit: start
  - name: default host
    text: detected default host for advertise
    emit: start
  - name: already initialized
    match: '^(?:server has been already initialized|the server is already initialized as member before)'
    emit: start
  - name: peer listeners
    text: configuring peer listeners
    emit: start
  - name: server
    text: starting an etcd server
    emit:
      - start
      - {system: {name: 'etcd {etcd-version}'}}
      - {setting: {name: election, value: '{election-timeout}'}}
      - {setting: {name: heartbeat, value: '{heartbeat-interval}'}}
  - name: version, capnslog
    match: '^etcd Version: (?<version>\S+)$'
    emit:
      - start
      - {system: {name: 'etcd {version}'}}
  - name: name, capnslog
    match: '^name = \S+$'
    when: {package: embed}
    emit: start
  - name: member
    text: [starting local member, restarting local member]
    emit: start
  - name: member, capnslog
    match: '^(?:re)?starting member [0-9a-f]+ in cluster [0-9a-f]+'
    emit: start
  - name: new raft
    match: '^newRaft [0-9a-f]+ \['
    never-without: [peer listeners, 'version, capnslog', 'name, capnslog']
    emit: start
  - name: stopping
    text: received signal; shutting down
    emit: {stopping: {reason: '{signal}'}}
  - name: stopping, capnslog
    match: '^received (?<signal>\w+) signal, shutting down'
    emit: {stopping: {reason: '{signal}'}}
  - name: stopped
    text: [closed etcd server]
    emit: {stop: {clean: true}}

  # Complaints. An alarm says that the room for the data is used up, or that they are damaged: then no member takes writes.
  - name: alarm
    text: alarm raised
    emit: {note: {text: 'raises the alarm {alarm}', says: {code: refuses-writes}}}
  - name: alarm over
    text: alarm disarmed
    emit: {note: {text: 'disarms the alarm {alarm}', says: {code: takes-writes}}}
  - name: slow disk
    text: slow fdatasync
    emit: {note: {text: 'fdatasync takes {took}', says: {code: slow-disk}}}
  - name: slow command
    text: apply request took too long
    emit: {note: {text: 'takes {took} to apply a request', says: {code: slow-commands}}}
  - name: slow read
    text: ['waiting for ReadIndex response took too long, retrying', timed out waiting for read index response (local node might have slow network)]
    emit: {note: {text: waits for the leader to confirm a read, says: {code: slow-reads}}}
  - name: message dropped
    match: '^dropped (?:internal )?Raft message since sending buffer is full'
    emit: {note: {text: 'drops {message-type} to {remote-peer-id}', says: {code: full-buffers}}}
  - name: alarm, capnslog
    match: '^alarm (?<alarm>\w+) raised by peer '
    emit: {note: {text: 'raises the alarm {alarm}', says: {code: refuses-writes}}}
  - name: alarm over, capnslog
    match: '^alarm disarmed .*alarm:(?<alarm>\w+)'
    emit: {note: {text: 'disarms the alarm {alarm}', says: {code: takes-writes}}}
  - name: slow disk, capnslog
    match: '^sync duration of (?<took>\S+), expected less than '
    emit: {note: {text: 'fdatasync takes {took}', says: {code: slow-disk}}}
  - name: slow command, capnslog
    match: ' took too long [(\[](?<took>[\d.]+\w+)(?:\) to execute| for \d+ entries)'
    emit: {note: {text: 'takes {took} to apply a request', says: {code: slow-commands}}}
  - name: slow read, capnslog
    match: '^timed out waiting for read index response'
    emit: {note: {text: waits for the leader to confirm a read, says: {code: slow-reads}}}
  - name: message dropped, capnslog
    match: '^dropped (?:internal raft message|Msg\w+) to (?<to>[0-9a-f]+) since .* sending buffer is full'
    emit: {note: {text: 'drops a message to {to | node}', says: {code: full-buffers}}}

  # Snapshots
  - name: snapshot taken
    match: '^triggering snapshot$'
    emit: {note: {text: takes a snapshot}}
  - name: snapshot sent
    text: sent database snapshot
    emit: {send: {type: MsgSnap, to: '{remote-peer-id}', key: 'index {snapshot-index}', detail: 'snapshot up to index {snapshot-index}', says: {index: '{snapshot-index}'}}}
  - name: snapshot received
    text: received and saved database snapshot
    emit: {receive: {type: MsgSnap, from: '{remote-snapshot-sender-id}', detail: 'snapshot up to index {incoming-snapshot-index, snapshot-index}', says: {index: '{incoming-snapshot-index, snapshot-index}'}}}
  - name: snapshot restored
    match: 'restored snapshot \[index: (?<index>\d+), term: (?<term>\d+)\]$'
    emit: {note: {text: 'restores the snapshot up to index {index}'}}

  # Clients (debug level)
  # A transaction names several keys, and a deletion with two keys is one of all between them: then no key is said.
  - name: client write
    text: request stats
    when:
      response type: [/etcdserverpb.KV/Put, /etcdserverpb.KV/DeleteRange, /etcdserverpb.KV/Txn]
    emit:
      client:
        text: "{response type | find '^/[^/]*/(.+)'} {request content | find 'key:\"([^\"]*)\"' | or ''}"
        spent: '{time spent}'
        ok: '{response size | map 0=false}'
        says:
          function: "{response type | map /etcdserverpb.KV/Put=write /etcdserverpb.KV/DeleteRange=delete /etcdserverpb.KV/Txn=transaction}"
          key: "{request content | find '^key:\"([^\"\\\\]*)\"[\\w: ]*$'}"

  # A member that was removed ends by itself.
  - name: removed
    text: removed member
    when: {removed-remote-peer-id: '{local-member-id}'}
    emit: {stop: {clean: true, reason: removed from the cluster, says: {code: removed}}}
  - name: removed, capnslog
    match: 'the member has been permanently removed from the cluster'
    emit: {stop: {clean: true, reason: removed from the cluster, says: {code: removed}}}

  # Clocks. Some versions print the two numbers under each other's names; the difference is the one of a second or more.
  - name: clock difference
    match: '^(?:\d+h)?(?:\d+m)?[1-9]\d*(?:\.\d+)?s$'
    in: clock-drift
    when: {msg: prober found high clock drift}
    emit: {clock: {peer: '{remote-peer-id}', ahead: '{clock-drift}'}}
  - name: clock difference, under the other name
    text: prober found high clock drift
    emit: {clock: {peer: '{remote-peer-id}', ahead: '{rtt}'}}
  - name: clock difference, capnslog
    match: '^the clock difference against peer (?<peer>[0-9a-f]+) is too high \[(?<ahead>[^ ]+) > '
    emit: {clock: {peer: '{peer}', ahead: '{ahead}'}}

  # Slow or halted
  - name: late heartbeat
    match: '^leader failed to send out heartbeat on time'
    emit: {late: {by: '{exceeded-duration}', expected: '{expected-duration}', to: '{to}'}}
  - name: late heartbeat, capnslog
    match: '^failed to send out heartbeat on time \(exceeded the (?<interval>[^ ]+) timeout for (?<exceeded>[^,)]+)(?:, to (?<peer>[0-9a-f]+))?\)$'
    emit: {late: {by: '{exceeded}', expected: '{interval}', to: '{peer}'}}
