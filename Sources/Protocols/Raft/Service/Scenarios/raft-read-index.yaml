# A still holds itself to be the leader. Before it answers, it asks whether a majority does too: that is what a read costs.
title: ReadIndex refuses a stale read
summary: a leader that is cut off cannot get its lead confirmed, and does not answer a read
protocol: raft-service
nodes: [A, B, C]
seed: 7
duration: 900ms
settings:
  firstTimeouts: {A: 50ms, B: 400ms, C: 400ms}
  heartbeat: 75ms
  reads: readIndex
events:
  - {at: 120ms, propose: "x=1", to: A}
  - {at: 220ms, partition: [[A], [others]]}
  - {when: a node becomes leader (2nd), after: 40ms, propose: "x=2", to: leader}
  - {when: a node becomes leader (2nd), after: 120ms, propose: get x, to: A}
  - {when: a node becomes leader (2nd), after: 220ms, heal: all}
expect:
  - no violations
