# Both sides of the cut take writes. x is written on both sides and keeps both values until B, which has seen both, writes
# again; the counter and the set merge by themselves.
title: Writes on both sides
summary: "{A, B} | {C}: both sides take writes, differ, and reconcile after the heal"
protocol: store
nodes: [A, B, C]
seed: 7
duration: 3s
settings: {exchangeEvery: 150ms, treeDepth: 3}
events:
  - {at: 20ms, propose: "x=1", to: A}
  - {at: 40ms, propose: "add cart milk", to: B}
  - {at: 600ms, partition: [[others], [C]]}
  - {at: 650ms, propose: "x=2", to: A}
  - {at: 700ms, propose: "x=3", to: C}
  - {at: 800ms, propose: "increment visits", to: B}
  - {at: 850ms, propose: "increment visits", to: C}
  - {at: 950ms, propose: "remove cart milk", to: C}
  - {at: 1s, propose: "add cart tea", to: A}
  - {at: 1.2s, heal: all}
  - {at: 1.9s, propose: "x=2", to: B}
expect:
  - converged within 3s
  - no write lost
  - no violations
figure: convergence
