# Redis Sentinel; the sentences are the same in Redis 6.2, 7.0 and 8.8 and in Valkey 9. Two kinds of leaders are in these logs: the master, to
# which clients write, and the Sentinel that a majority elects for an epoch to lead a failover. On the strip and on the lanes the master
# leads, because a post-mortem first asks who took the writes. The elections of Sentinels are votes and notes.
#
# A node is a host with a Sentinel and a server of the same address. It is the master for as long as its own Sentinel tells clients so. A
# server that comes back takes itself for the master until a Sentinel makes it a replica, ten seconds later, and no line ties a master
# to its epoch. Where all are at 127.0.0.1, nothing tells which server belongs
# to which Sentinel, and nobody leads.
name: redis-sentinel
title: Sentinels of Redis or Valkey, one file a node
system: Redis Sentinel

dialect:
  dialect: redis-sentinel
  spelling: as-written
  words:
    era: {one: epoch, many: epochs, short: e}
  roles:
    leader: master
    follower: replica
    silent: {like: member, one: node without a server, many: nodes without a server, ribbon: no server}
  capabilities: {election: {answers: vote}, log: false}
  strip: {question: master, nobody: nobody}
  principles:
    fall: Sentinels miss a master only after down-after-milliseconds.
    succession: Sentinels first elect one of themselves, which then promotes a replica.
    overlap: Writes that the old master takes are lost when it becomes a replica.
    resignation: Its Sentinel names the new master; the server itself follows later.

framings:
  - name: text
    regex: '^\d+:X (?<time>\d\d \w{3} \d{4} [\d:.]+) [.*#-] (?<message>.*)$'
    time: '%d %b %Y %H:%M:%S.%f'
  - name: text before Redis 5
    regex: '^\d+:X (?<time>\d\d \w{3} [\d:.]+) [.*#-] (?<message>.*)$'
    time: '%d %b %H:%M:%S.%f'
  - name: text, ISO 8601
    regex: '^\d+:X (?<time>\d{4}-\S+) [.*#-] (?<message>.*)$'
  - name: text, milliseconds
    regex: '^\d+:X (?<time>\d+) [.*#-] (?<message>.*)$'
    time: epoch-ms
  - name: logfmt
    regex: '^pid=\d+ role=sentinel timestamp="(?<time>[^"]+)" level=\w+ message="(?<message>.*)"$'
  - name: text with the time of a container runtime
    regex: '^(?<time>\d{4}-\S+) (?:\w+ [FP] )?\d+:X \d\d \w{3} \d{4} [\d:.]+ [.*#-] (?<message>.*)$'

continuation:
  - '^\d+:signal-handler '

messages:
  vote: answer

group: '^[+-]\S+ (?:master|slave \S+ \S+ \d+ @) (?<group>\S+) '

# Its address is what others call a Sentinel, and the server beside it.
identities:
  - {match: '^Sentinel ID is (?<id>\w+)$', id: '{id}'}
  - {match: '^[+-]\S+ sentinel (?<id>\w+) (?<host>(?:[^1]|1[^2]|12[^7])\S+) \d+ @ ', id: '{id}', name: '{host}', member: true}
  - {match: '^[+-]\S+ sentinel (?<id>\w+) (?<host>(?:[^1]|1[^2]|12[^7])\S+) \d+ @ ', id: '{host}', also: '{id}'}

rules:
  - name: start
    match: '^(?<system>Redis|Valkey) version=(?<version>[\d.]+), .* just started$'
    emit:
      - start
      - {system: {name: '{system} Sentinel {version}'}}
  - name: stopping
    match: '^User requested shutdown'
    emit: stopping
  - name: stopped
    match: '^Sentinel is now ready to exit'
    emit: {stop: {clean: true}}

  # Who is the master. Only a Sentinel of the same address says it of a node.
  - name: master by its configuration
    match: '^\+monitor master \S+ (?<host>\S+) \d+ quorum '
    emit:
      - {leader: {change: elected, leader: '{host}'}}
      - {when: {host: '{node.name}'}, role: {role: leader, reason: by its configuration}}
  - name: new master
    match: '^\+switch-master \S+ \S+ \d+ (?<host>\S+) \d+$'
    emit:
      - {leader: {change: changed, leader: '{host}'}}
      - {when: {host: '{node.name}'}, role: {role: leader, reason: promoted}}
  # The Sentinel that leads the failover sends clients there from now on.
  - name: promoted
    match: '^\+promoted-slave slave \S+ (?<host>\S+) \d+ @ \S+ (?<old>\S+) \d+$'
    emit:
      - {leader: {change: changed, leader: '{host}'}}
      - {when: {host: '{node.name}'}, role: {role: leader, reason: promoted}}
      - {when: {old: '{node.name}'}, role: {role: follower}}
  - name: replica
    match: '^\+slave slave \S+ (?<host>\S+) \d+ @ \S+ '
    when: {host: '{node.name}'}
    emit: {role: {role: follower}}
  - name: made a replica
    match: '^\+convert-to-slave slave \S+ (?<host>\S+) \d+ @ '
    emit: {note: {text: 'makes {host | node} a replica'}}

  # Who misses whom, and that only after down-after-milliseconds: 30 seconds by default.
  - name: master missed
    match: '^\+sdown master \S+ (?<host>\S+) \d+'
    emit:
      - {note: {text: 'misses {host | node}, the master'}}
      - {leader: {change: lost, leader: '{host}'}}
      - {when: {host: '{node.name}'}, role: {role: silent}}
  - name: master back
    match: '^-sdown master \S+ (?<host>\S+) \d+'
    emit:
      - {leader: {change: elected, leader: '{host}'}}
      - {when: {host: '{node.name}'}, role: {role: leader}}
  - name: master missed by a quorum
    match: '^\+odown master \S+ (?<host>\S+) \d+ #quorum (?<count>\d+)/'
    emit: {note: {text: '{count} Sentinels miss {host | node}, the master'}}
  - name: Sentinel missed
    match: '^\+sdown sentinel (?<peer>\S+) '
    emit: {link: {state: down, peer: '{peer}', stale: true}}
  - name: Sentinel back
    match: '^(?:-sdown|\+config-update-from) sentinel (?<peer>\S+) '
    emit: {link: {state: up, peer: '{peer}'}}
  # Its timer is late by more than two seconds; the silence before tells by how much.
  - name: halted
    match: '^\+tilt '
    emit: {late: {expected: 2s}}

  # The election of the Sentinel that leads a failover.
  - name: vote
    match: '^\+vote-for-leader (?<for>\w+) (?<term>\d+)$'
    emit: {send: {type: vote, to: '{for}', term: '{term}', verdict: yes, says: {vote: '{for}'}}}
  - name: vote received
    match: '^(?<from>\w+) voted for (?<for>\w+) (?<term>\d+)$'
    emit: {receive: {type: vote, from: '{from}', term: '{term}', says: {vote: '{for}'}}}
  - name: asks for votes
    match: '^\+try-failover '
    emit: {note: {text: asks to lead a failover}}
  - name: elected
    match: '^\+elected-leader '
    emit: {note: {text: leads the failover}}
  - name: failover given up
    match: '^-failover-abort-(?<why>\S+) '
    emit: {note: {text: 'gives up the failover: {why}'}}
