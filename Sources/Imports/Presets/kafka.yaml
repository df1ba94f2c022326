# Kafka's controllers (KRaft), 3.0 to 4.x at INFO level: the quorum of the metadata. Only public lines were available, no cluster run for this.
# Candidates do not print whom they ask. Brokers follow the quorum without a vote; the leaders of partitions are not in here.
name: kafka
title: Kafka controllers (KRaft), one file a node
system: Kafka

dialect:
  dialect: kafka
  spelling: as-written
  words: {era: {one: epoch, many: epochs}}
  capabilities:
    election: {asks: Vote, answers: VoteResponse, probes: [PreVote, PreVoteResponse]}
    log: false
  strip: {question: writes, nobody: nobody, asks: writer}

framings:
  - name: log4j
    regex: '^\[?(?<time>\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d(?:[.,]\d+)?Z?)\]? +(?:TRACE|DEBUG|INFO|WARN|ERROR|FATAL) +(?<message>.*)$'

continuation:
  - '^\s'
  - '^\w+(?:\.\w+)+(?:Exception|Error)'
  - '^Caused by: '

messages:
  Vote: ask
  VoteResponse: answer
  PreVote: ask
  PreVoteResponse: answer

identities:
  - {match: '\[RaftManager (?:nodeId|id)=(?<id>\d+)\]', id: '{id}'}
  # The first five voters, whether or not their logs are given.
  - {match: 'Completed transition to .*? voters=\[(?<id>\d+)', id: '{id}', also: '{id}', member: true}
  - {match: 'Completed transition to .*? voters=\[\d+, (?<id>\d+)', id: '{id}', also: '{id}', member: true}
  - {match: 'Completed transition to .*? voters=\[\d+, \d+, (?<id>\d+)', id: '{id}', also: '{id}', member: true}
  - {match: 'Completed transition to .*? voters=\[\d+, \d+, \d+, (?<id>\d+)', id: '{id}', also: '{id}', member: true}
  - {match: 'Completed transition to .*? voters=\[\d+, \d+, \d+, \d+, (?<id>\d+)', id: '{id}', also: '{id}', member: true}

rules:
  - name: start
    match: 'Registered \W?kafka:type=kafka\.Log4jController\W? MBean'
    emit: start
  - name: stopping
    match: 'Terminating process due to signal (?<signal>SIG\w+)'
    emit: {stopping: {reason: '{signal}'}}

  # Roles. A line tells the new state first and then the one before it; which parts a state has depends on the version.
  # The state before tells who granted a vote, since 3.5 and but for 3.9. The leader itself is one of them.
  - name: leader
    match: 'Completed transition to Leader\(.*?epoch=(?<epoch>\d+)'
    emit:
      - {receive: {type: VoteResponse, from: "{message | find '(\\d+)=(?:VoterState\\(replicaKey=ReplicaKey\\([^)]*\\), state=)?GRANTED'}", term: '{epoch}', verdict: yes}}
      - {receive: {type: VoteResponse, from: "{message | find 'GRANTED.*?(\\d+)=(?:VoterState\\(replicaKey=ReplicaKey\\([^)]*\\), state=)?GRANTED'}", term: '{epoch}', verdict: yes}}
      - {receive: {type: VoteResponse, from: "{message | find 'GRANTED.*?GRANTED.*?(\\d+)=(?:VoterState\\(replicaKey=ReplicaKey\\([^)]*\\), state=)?GRANTED'}", term: '{epoch}', verdict: yes}}
      - {role: {role: leader, term: '{epoch}', says: {code: majority}}}
  - name: candidate
    match: 'Completed transition to CandidateState\([^)]*?epoch=(?<epoch>\d+)'
    emit: {role: {role: candidate, term: '{epoch}'}}
  - name: prospective
    match: 'Completed transition to ProspectiveState\([^)]*?epoch=(?<epoch>\d+)'
    emit: {role: {role: pre-candidate, term: '{epoch}'}}
  - name: follower
    match: 'Completed transition to FollowerState\([^)]*?epoch=(?<epoch>\d+), leader(?:Id)?=(?:[^ ,]+ \(id: )?(?<leader>\d+)'
    emit:
      - {role: {role: follower, term: '{epoch}'}}
      - {leader: {change: changed, leader: '{leader}', term: '{epoch}'}}
  - name: resigned
    match: 'Completed transition to ResignedState\([^)]*?epoch=(?<epoch>\d+)'
    emit: {role: {role: follower, term: '{epoch}', reason: resigns, says: {code: resigned}}}
  - name: follows nobody
    match: 'Completed transition to (?:Unattached|UnattachedState|Voted|VotedState)\([^)]*?epoch=(?<epoch>\d+).* from FollowerState\([^)]*?leader(?:Id)?=(?:[^ ,]+ \(id: )?(?<leader>\d+)'
    emit:
      - {role: {role: follower, term: '{epoch}'}}
      - {leader: {change: lost, leader: '{leader}'}}
  - name: follows nobody yet
    match: 'Completed transition to (?:Unattached|UnattachedState|Voted|VotedState)\([^)]*?epoch=(?<epoch>\d+)'
    emit: {role: {role: follower, term: '{epoch}'}}

  - name: fetch timeout
    match: '(?:Become candidate|Transitioning to Prospective state) due to fetch timeout'
    emit:
      - {timeout: {name: fetch}}
      - {reason: {says: {code: timeout}}}
  - name: election timeout
    match: '(?:Re-elect as candidate after election backoff has completed|Election has timed out|Election timed out before receiving sufficient vote responses)'
    emit:
      - {timeout: {name: election}}
      - {reason: {says: {code: timeout}}}

  # The voter prints the request and its answer in one line. What it says of the candidate's log is where that ends, not its last entry.
  - name: pre-vote granted
    match: 'Vote request VoteRequestData\(.*(?:candidate|replica)Id=(?<from>\d+),.*preVote=true.* with epoch (?<epoch>\d+) is granted'
    emit:
      - {receive: {type: PreVote, from: '{from}', term: '{epoch}'}}
      - {send: {type: PreVoteResponse, to: '{from}', term: '{epoch}', verdict: yes}}
  - name: pre-vote refused
    match: 'Vote request VoteRequestData\(.*(?:candidate|replica)Id=(?<from>\d+),.*preVote=true.* with epoch (?<epoch>\d+) is rejected'
    emit:
      - {receive: {type: PreVote, from: '{from}', term: '{epoch}'}}
      - {send: {type: PreVoteResponse, to: '{from}', term: '{epoch}', verdict: no}}
  - name: vote granted
    match: 'Vote request VoteRequestData\(.*(?:candidate|replica)Id=(?<from>\d+),.* with epoch (?<epoch>\d+) is granted'
    emit:
      - {receive: {type: Vote, from: '{from}', term: '{epoch}'}}
      - {send: {type: VoteResponse, to: '{from}', term: '{epoch}', verdict: yes, says: {vote: '{from}'}}}
  - name: vote refused
    match: 'Vote request VoteRequestData\(.*(?:candidate|replica)Id=(?<from>\d+),.* with epoch (?<epoch>\d+) is rejected'
    emit:
      - {receive: {type: Vote, from: '{from}', term: '{epoch}'}}
      - {send: {type: VoteResponse, to: '{from}', term: '{epoch}', verdict: no}}

  # Idle connections are closed, too.
  - name: disconnected
    match: '\[RaftManager (?:nodeId|id)=\d+\] Node (?<peer>\d+) disconnected'
    emit: {link: {state: down, peer: '{peer}', name: disconnected, stale: true}}
  - name: no connection
    match: '\[RaftManager (?:nodeId|id)=\d+\] Connection to node (?<peer>\d+) .* could not be established'
    emit: {link: {state: down, peer: '{peer}', name: no connection}}

  - name: active controller
    match: '\[QuorumController (?:nodeId|id)=\d+\] Becoming the active controller at epoch '
    emit: {note: {text: becomes the active controller}}
  - name: no active controller
    match: '\[QuorumController (?:nodeId|id)=\d+\] Renouncing the leadership'
    emit: {note: {text: is no active controller any more}}
