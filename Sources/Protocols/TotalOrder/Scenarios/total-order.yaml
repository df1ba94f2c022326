# Both commands have the stamp 1, and A comes before C. C has its own first, and holds it back.
title: One order on all nodes
summary: two commands at once are delivered in the same order everywhere
protocol: total-order
nodes: [A, B, C]
seed: 7
duration: 60ms
network: {latency: 8ms..22ms, order: sent}
events:
  - {at: 5ms, propose: "x=1", to: A}
  - {at: 5ms, propose: "x=2", to: C}
expect:
  - no violations
