# One event came before another exactly if none of its three numbers is higher.
title: Vector clocks
summary: a broadcast with the vector time at every event
protocol: total-order
nodes: [A, B, C]
seed: 7
duration: 60ms
network: {latency: 8ms..22ms, order: sent}
settings: {clocks: vector}
events:
  - {at: 5ms, propose: "x=1", to: A}
expect:
  - no violations
