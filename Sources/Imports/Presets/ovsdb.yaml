# The clustered database of Open vSwitch, with `ovs-appctl vlog/set raft:dbg`. An id of four digits names a server.
name: ovsdb
title: Open vSwitch database servers in a cluster, with raft:dbg, one file a node
system: OVSDB

dialect:
  dialect: ovsdb
  spelling: as-written
  capabilities:
    election: {asks: vote_request, answers: vote_reply, timeouts: election}
    log: {appends: append_request, acknowledges: append_reply}
  strip: {question: writes, nobody: nobody, asks: writer}

framings:
  - name: vlog
    regex: '^(?<time>\d{4}-\d\d-\d\dT[\d:.]+Z)\|\d+\|(?<module>\w+)\|(?<level>[A-Z]+)\|(?<message>.*)$'
    pairs: true

messages:
  vote_request: ask
  vote_reply: answer
  append_request: append
  append_reply: ok
  install_snapshot_request: append
  install_snapshot_reply: ok
  execute_command_request: client
  execute_command_reply: client

# Until a peer has said who it is, it has no id.
unknown-peer: '0000'

identities:
  - {match: '^local server ID is (?<id>[0-9a-f]{4})$', id: '{id}'}
  - {match: '^(?<id>[0-9a-f]{4}): no connection to ', id: '{id}'}

rules:
  - name: start
    match: '^opened log file '
    emit: start
  - name: election
    match: '^term (?<of>\d+): (?:\d+ ms timeout expired, )?starting election'
    emit:
      - {timeout: {name: election, term: '{of}'}}
      - {role: {role: candidate, term: '{of}', says: {code: timeout}}}
  - name: leader
    match: '^term (?<of>\d+): elected leader by '
    emit: {role: {role: leader, term: '{of}'}}
  - name: leader of others
    match: '^server (?<leader>[0-9a-f]{4}) is leader for term (?<of>\d+)$'
    emit:
      - {role: {role: follower, term: '{of}'}}
      - {leader: {change: elected, leader: '{leader}', term: '{of}'}}
  # Nothing else tells that a leader has heard of a newer term.
  - name: no leader any more
    match: '^rejected \w+ \(not leader\)$'
    emit: {role: {role: follower}}
  - name: newer term
    match: '^rejecting term \d+ < current term (?<of>\d+) '
    emit: {term: {term: '{of}'}}
  # A vote names its candidate: it is a yes for whom it is sent to.
  - name: vote sent
    match: '-->(?<to>[0-9a-f]{4}) (?<type>vote_reply): term=(?<of>\d+) vote=(?<for>[0-9a-f]{4})'
    when: {for: '{to}'}
    emit: {send: {type: '{type}', to: '{to}', term: '{of}', verdict: yes, says: {vote: '{for}'}}}
  - name: refusal sent
    match: '-->(?<to>[0-9a-f]{4}) (?<type>vote_reply): term=(?<of>\d+) vote=(?<for>[0-9a-f]{4})'
    emit: {send: {type: '{type}', to: '{to}', term: '{of}', verdict: no, detail: 'voted for {for | node} in t{of}'}}
  - name: vote received
    match: '^<--(?<from>[0-9a-f]{4}) (?<type>vote_reply): term=(?<of>\d+) vote=(?<for>[0-9a-f]{4})'
    emit: {receive: {type: '{type}', from: '{from}', term: '{of}'}}
  - name: entries refused
    match: '-->(?<to>[0-9a-f]{4}) append_reply "(?<why>[^"]*)": (?<rest>term=(?<of>\d+) .*result="(?:inconsistency|I/O error)")'
    emit: {send: {type: append_reply, to: '{to}', term: '{of}', key: '{rest}', verdict: no, detail: '{why}'}}
  - name: refusal of entries received
    match: '^<--(?<from>[0-9a-f]{4}) append_reply "(?<why>[^"]*)": (?<rest>term=(?<of>\d+) .*result="(?:inconsistency|I/O error)")'
    emit: {receive: {type: append_reply, from: '{from}', term: '{of}', key: '{rest}', verdict: no, detail: '{why}'}}
  - name: sent
    match: '-->(?<to>[0-9a-f]{4}) (?<type>\w+)(?: "[^"]*")?: (?<rest>.*)$'
    emit: {send: {type: '{type}', to: '{to}', term: "{rest | find 'term=(\\d+)'}", key: '{rest}'}}
  - name: received
    match: '^<--(?<from>[0-9a-f]{4}) (?<type>\w+)(?: "[^"]*")?: (?<rest>.*)$'
    emit: {receive: {type: '{type}', from: '{from}', term: "{rest | find 'term=(\\d+)'}", key: '{rest}'}}
  - name: no connection
    match: '^[0-9a-f]{4}: no connection to (?<to>[0-9a-f]{4}), cannot send RPC'
    emit: {link: {state: down, peer: '{to}', name: no connection}}
