# Ongaro's counterexample of July 2015. Two leaders each begin a change of one voter from A, B, C, D: A adds E, its successor removes A
# and commits that with one other node. A or E is then elected with the third, and lacks that entry. Without the flaw the successor says
# "too early".
title: The membership bug of 2015
summary: two leaders each change one voter, and their majorities do not meet
protocol: raft-service
nodes: [B, C, D, A, E]
seed: 7
duration: 2s
settings:
  voters: [A, B, C, D]
  firstTimeouts: {A: 50ms, B: 400ms, C: 400ms, D: 400ms}
  heartbeat: 75ms
  checkQuorum: on
  reads: log
  flaws: [changesEarly]
events:
  - {when: A becomes leader, after: 1ms, partition: [[A, E], [others]]}
  - {when: A becomes leader, after: 2ms, propose: add E, to: A}
  - {when: a node becomes leader (2nd), after: 1ms, heal: all}
  - {when: a node becomes leader (2nd), after: 1ms, partition: [[A, E, follower 1], [others]]}
  - {when: a node becomes leader (2nd), after: 2ms, propose: remove A, to: leader}
  - {when: a node breaks a rule, after: 30ms, stop: run}
expect:
  - one leader per term
