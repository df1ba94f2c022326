# The same requests, cut and heal as in cap-raft.yaml. Each replica acknowledges what it is asked, and x has two values.
title: The same writes, without a majority
summary: "{A, B} | {C} in the replicated store: both sides take writes, and differ until they meet again"
protocol: store
nodes: [A, B, C]
seed: 7
duration: 3s
settings: {exchangeEvery: 50ms, treeDepth: 3}
events:
  - {at: 200ms, propose: "x=1", to: C}
  - {at: 500ms, partition: [[A, B], [C]]}
  - {at: 1200ms, propose: "x=2", to: A}
  - {at: 1300ms, propose: "x=3", to: C}
  - {at: 1500ms, heal: all}
  - {at: 2s, stop: run}
expect:
  - converged within 2s
  - no violations
figure: convergence
