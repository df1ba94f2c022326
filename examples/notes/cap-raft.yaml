# The same requests, cut and heal as in cap-store.yaml. C leads and is cut off: it takes x=3, and can never acknowledge it.
# Without the cut all three writes are acknowledged.
title: The same writes, with a majority
summary: "{A, B} | {C} under Raft: the side with the majority goes on, the other cannot"
protocol: raft
nodes: [A, B, C]
seed: 7
duration: 3s
settings:
  firstTimeouts: {A: 200ms..300ms, B: 200ms..300ms, C: 150ms}
events:
  - {at: 200ms, propose: "x=1", to: C}
  - {at: 500ms, partition: [[A, B], [C]]}
  - {at: 1200ms, propose: "x=2", to: leader}
  - {at: 1300ms, propose: "x=3", to: C}
  - {at: 1500ms, heal: all}
  - {at: 2s, stop: run}
expect:
  - one leader per term
  - value of x is 2 on all nodes
  - no violations
