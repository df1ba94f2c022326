# Patroni 1.6 to 4.1 at INFO level, tried on logs of 3.0 and 4.1 with PostgreSQL 15. The leader is who holds a lock in a store such as etcd:
# nobody votes, and no line tells of the store's own nodes. A term is a timeline of PostgreSQL, which only PostgreSQL prints: where its lines
# are in another file, there are none. On SIGTERM Patroni prints nothing, but PostgreSQL does.
name: patroni
title: Patroni, best with the log of its PostgreSQL in it, one file a node
system: Patroni

dialect:
  dialect: patroni
  spelling: as-written
  words:
    era: {one: timeline, many: timelines}
  roles:
    follower: replica
  capabilities: {election: false}
  strip: {question: leader, nobody: nobody, asks: leader}
  principles:
    succession: Replicas wait until the leader’s lock is released or its ttl has run out.

framings:
  - name: Patroni
    regex: '^(?<time>\d{4}-\d\d-\d\d \d\d:\d\d:\d\d,\d{3}) (?<level>[A-Z]+): (?<message>.*)$'
  - name: Patroni, JSON
    json: {time: asctime, message: message}
    requires: [levelname]
  - name: PostgreSQL
    regex: '^(?<time>\d{4}-\d\d-\d\d \d\d:\d\d:\d\d(?:\.\d{3})?) \S+ \[\d+\].*? (?<level>LOG|FATAL|PANIC|ERROR|WARNING|DETAIL|HINT|STATEMENT|CONTEXT): +(?<message>.*)$'

continuation:
  - '^\s'
  - '^pg_rewind: '
  - '^server (?:promoting|signaled)$'
  - '^\S+:\d+ - (?:accepting connections|rejecting connections|no response)$'

# A node is called by the name that it has in Patroni, whatever its file is called. PostgreSQL knows others by their addresses.
identities:
  - {match: '^listening on IPv4 address "(?<address>(?:[2-9]|1[^2]|12[^7])[\d.]+)"', id: '{address}'}
  - {match: '; I am +(?<id>\S+)$', id: '{id}'}
  - {match: '; I am +(?<id>\S+)$', id: '{id}', name: '{id}'}
  - {match: 'I am (?:a secondary )?\( *(?<id>[^ )]+)\)', id: '{id}'}
  - {match: 'I am (?:a secondary )?\( *(?<id>[^ )]+)\)', id: '{id}', name: '{id}'}
  - {match: '^(?:Got response from|Request failed to) (?<name>[^ ]+?):? (?:[A-Z]+ )?https?://(?<address>[^/ ]+):\d+/', id: '{address}', also: '{name}', member: true}

rules:
  # The lines of a start that no other moment has came with 3.3.9, 4.0.8 and 4.1.1. Before, the first line of a process is one that every
  # change of the configuration prints, too, but at once after another.
  - name: start
    match: '^(?:Using default value thread_stack_size|Patroni global thread_pool_size)'
    emit: start
  - name: start before these versions
    match: '^No PostgreSQL configuration items changed'
    emit: {start: {after: 300ms}}
  - name: start after a crash as leader
    text: doing crash recovery in a single user mode
    emit: start
  # PostgreSQL stops before Patroni does, but also when Patroni demotes or rewinds it: then a role follows. A leader keeps the lock until it has
  # stopped, but leads nobody.
  - name: PostgreSQL stops
    match: '^received (?<how>smart|fast) shutdown request$'
    emit:
      - {role: {role: follower, reason: PostgreSQL stops}}
      - {stopping: {reason: 'PostgreSQL, {how}'}}
  # So Patroni demotes a leader that has lost the lock, and goes on itself.
  - name: PostgreSQL is ended
    text: received immediate shutdown request
    emit: {role: {role: follower, reason: PostgreSQL stops}}

  # Who leads. Where PostgreSQL prints its timelines, it names the new one a moment after the lock was acquired.
  - name: lock acquired, timeline follows
    match: '^promoted self to leader '
    when: {last.term: '{last.term}'}
    emit: {reason: {text: acquired the lock, says: {code: lock-acquired}}}
  - name: lock acquired
    match: '^(?:promoted self to (?:a standby )?leader |acquired session lock as a (?:standby.)?leader)'
    emit: {role: {role: leader, reason: acquired the lock, says: {code: lock-acquired}}}
  - name: new timeline
    match: '^selected new timeline ID: (?<timeline>\d+)$'
    emit: {role: {role: leader, term: '{timeline}'}}
  - name: first leader
    text: initialized a new cluster
    emit: {role: {role: leader, reason: initialized the cluster}}
  - name: leader
    match: 'no action\. .*the (?:standby )?leader with the lock$'
    emit: {role: {role: leader}}

  # Why one leads no more
  - name: switchover
    match: '^received (?:switchover|failover) request with leader=(?<leader>\S+) candidate=(?<candidate>\S+) '
    emit: {note: {text: 'is asked to make {candidate} leader after {leader}', says: {code: switchover}}}
  - name: lock lost
    text: failed to update leader lock
    emit:
      - {late: {expected: 15s}}
      - {reason: {text: lost the lock, says: {code: lock-lost}}}
  - name: store out of reach
    match: '^demot(?:ing|ed) self because DCS is not accessible'
    emit: {role: {role: follower, reason: does not reach the store, says: {code: store-unreachable}}}
  - name: demoted, with a reason
    match: '^[Dd]emot(?:ing|ed) self (?<why>because .*|after .*)$'
    emit: {role: {role: follower, reason: '{why}'}}
  # Its lock runs out while it stands still, and not before 15 seconds.
  - name: demoted
    match: '(?:^Demoting (?:self \(|master|primary)|: demoting myself$|^Lost lock while starting up)'
    emit:
      - {late: {expected: 15s}}
      - {role: {role: follower}}

  # Whom the others follow
  - name: replica
    match: 'a secondary(?: \([^)]*\))?,? and following a (?:standby )?leader \( *(?<leader>[^ )]+)\)'
    emit:
      - {role: {role: follower}}
      - {leader: {change: changed, leader: '{leader}'}}
  - name: replica before 2.1
    match: 'i am a secondary and i am following a (?:standby )?leader'
    emit: {role: {role: follower}}
  - name: first copy of a leader
    match: "bootstrap from leader '(?<leader>[^']+)'"
    emit: {leader: {change: changed, leader: '{leader}'}}
  - name: another one was faster
    text: Could not take out TTL lock
    emit: {leader: {change: lost}}
  - name: follows
    match: '^(?:following (?:new|a different) leader|starting as a secondary$)'
    emit: {role: {role: follower}}
  - name: replica, timeline
    match: '^(?:re)?started (?:streaming WAL from primary|WAL streaming) at \S+ on timeline (?<timeline>\d+)$'
    emit: {role: {role: follower, term: '{timeline}'}}

  # Before a node takes the lock it asks all others for their state. One that does not answer may have been down for long.
  - name: answer
    match: '^Got response from (?<peer>\S+) '
    emit: {link: {state: up, peer: '{peer}'}}
  - name: no answer
    match: '^Request failed to (?<peer>[^ ]+?): '
    emit: {link: {state: down, peer: '{peer}', name: no answer, stale: true}}
  - name: no replication
    match: 'could not connect to the primary server: connection to server at "(?<address>[^"]+)"'
    emit: {link: {state: down, peer: '{address}', name: no connection}}
  # A primary that stops ends the stream before it hangs up.
  - name: replication ended
    match: '^could not send end-of-streaming message to primary'
    emit: {link: {state: down, peer: leader, name: replication ended, clean: true}}
  - name: no store
    match: '^Error communicating with DCS'
    emit: {note: {text: does not reach the store, says: {code: store-unreachable}}}
