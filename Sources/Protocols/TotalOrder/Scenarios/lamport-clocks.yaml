# Along every line and every arrow the numbers rise. A lower number does not say that its event came before.
title: Lamport clocks
summary: a broadcast with the logical time at every event
protocol: total-order
nodes: [A, B, C]
seed: 7
duration: 60ms
network: {latency: 8ms..22ms, order: sent}
settings: {clocks: lamport}
events:
  - {at: 5ms, propose: "x=1", to: A}
expect:
  - no violations
