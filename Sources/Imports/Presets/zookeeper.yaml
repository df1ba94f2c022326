# ZooKeeper 3.6 to 3.8. At INFO level votes are printed by who gets them, at DEBUG level by both. A leader leads from the moment in which it has
# a quorum of supporters: then its epoch, the upper half of a transaction id, begins. On SIGTERM it prints nothing.
name: zookeeper
title: ZooKeeper servers, best with quorum classes at DEBUG, one file a node
system: ZooKeeper

# Votes go round until all agree: nobody asks for one, and nobody counts those that it was given.
dialect:
  dialect: zookeeper
  base: zab
  spelling: as-written
  capabilities: {election: false}
  principles:
    succession: A node waits 200 ms for a better vote, and a leader then for its followers.

framings:
  - name: log4j
    regex: '^(?<time>\d{4}-\d\d-\d\d \d\d:\d\d:\d\d,\d{3}) (?:\[myid:(?<myid>\d*)\] )?- (?<level>[A-Z]+) +\[.*:(?<class>[\w$]+)@\d+\] - (?<message>.*)$'

continuation:
  - '^\s'
  - '^\w+(?:\.\w+)+(?:Exception|Error)'
  - '^Caused by: '

messages:
  notification: ask

identities:
  - {match: '^Starting quorum peer, myid=(?<id>\d+)$', id: '{id}'}
  - {match: '^New election\. My id = +(?<id>\d+)', id: '{id}'}
  # For logs that begin later.
  - {match: '^(?:Notification: |Sending Notification: |Connection broken |Received connection request )', id: '{myid}'}
  - {match: '(?:, my id = |\. myId: )(?<id>\d+)$', id: '{id}'}

rules:
  - name: start
    match: '^Starting quorum peer, myid='
    emit: start
  - name: looking
    text: LOOKING
    emit: {role: {role: candidate}}
  - name: following
    text: FOLLOWING
    emit: {role: {role: follower}}
  - name: leading
    match: '^Have quorum of supporters, sids: .* zxid: (?<zxid>0x[0-9a-f]+)$'
    emit: {role: {role: leader, term: '{zxid | high32}'}}
  - name: new election
    match: '^New election\. My id = '
    emit: {timeout: {name: election}}
  # The round of the votes is no epoch.
  - name: vote sent
    match: '^Sending Notification: (?<for>\d+) \(n\.leader\), (?<zxid>\w+) \(n\.zxid\), (?<round>\w+) \(n\.round\), (?<to>\d+) \(recipient\)'
    emit: {send: {type: notification, to: '{to}', key: '{for} in {round}', detail: 'for {for | node}'}}
  - name: vote received
    match: '^Notification: .*n\.sid:(?<from>\d+), .*n\.leader:(?<for>\d+), n\.round:(?<round>\w+),'
    emit: {receive: {type: notification, from: '{from}', key: '{for} in {round}', detail: 'for {for | node}'}}
  # A server that is told to stop says no more than one that is killed.
  - name: link lost
    match: '^Connection broken for id (?<peer>\d+), my id = '
    emit: {link: {state: down, peer: '{peer}', name: connection broken, clean: false}}
  - name: link up
    match: '^SendWorker thread started towards (?<peer>\d+)\. '
    emit: {link: {state: up, peer: '{peer}'}}
  - name: gives up
    match: '^Shutdown called\. For the reason (?<why>.*)$'
    emit: {reason: {text: '{why}'}}
