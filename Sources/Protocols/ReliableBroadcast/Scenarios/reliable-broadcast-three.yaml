# n = 3f: C keeps messages back, and the honest two can never tell that from a slow network.
title: Three nodes are too few for one liar
summary: with three nodes, a liar that keeps one message back stops an honest node from delivering
protocol: reliable-broadcast
nodes: [A, B, C]
seed: 7
duration: 200ms
settings: {faulty: 1, lies: {C: withhold}}
events:
  - {at: 10ms, propose: "x=1", to: A}
expect:
  - no violations
