# The faults of raft-read-index. A answers from its own machine, which lacks x=2.
title: A stale read
summary: a leader that is cut off answers a read by itself, after its successor has acknowledged a write
protocol: raft-service
nodes: [A, B, C]
seed: 7
duration: 900ms
settings:
  firstTimeouts: {A: 50ms, B: 400ms, C: 400ms}
  heartbeat: 75ms
  flaws: [readsAlone]
events:
  - {at: 120ms, propose: "x=1", to: A}
  - {at: 220ms, partition: [[A], [others]]}
  - {when: a node becomes leader (2nd), after: 40ms, propose: "x=2", to: leader}
  - {when: a node becomes leader (2nd), after: 120ms, propose: get x, to: A}
  - {when: a node becomes leader (2nd), after: 220ms, heal: all}
expect:
  - one leader per term
