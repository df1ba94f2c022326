# Ongaro's counterexample of July 2015, with two removals. A and B each begin a change of one voter from A, B, C, D. B commits its own
# with D alone; A is then elected with C alone, and lacks that entry. Without the flaw B says "too early".
title: The membership bug of 2015
summary: two leaders each remove one server, and their majorities do not meet
protocol: raft-service
nodes: [A, C, B, D]
seed: 7
duration: 1500ms
network: {latency: 8ms..12ms}
settings:
  firstTimeouts: {A: 50ms, B: 400ms, C: 600ms, D: 600ms}
  heartbeat: 75ms
  checkQuorum: on
  reads: log
  flaws: [changesEarly]
events:
  - {when: A becomes leader, after: 1ms, partition: [[A], [others]]}
  - {when: A becomes leader, after: 2ms, propose: remove D, to: A}
  - {when: a node becomes leader (2nd), after: 1ms, heal: all}
  - {when: a node becomes leader (2nd), after: 1ms, partition: [[A, C], [B, D]]}
  - {when: a node becomes leader (2nd), after: 2ms, propose: remove C, to: leader}
  - {when: a node breaks a rule, after: 30ms, stop: run}
expect:
  - one leader per term
