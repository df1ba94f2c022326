# No side of the cut has everything: a range lives on where two of its three replicas are.
title: A cut through the ranges
summary: two of five nodes are cut off, and each range goes on where most of its replicas are
protocol: multi-raft
nodes: [A, B, C, D, E]
seed: 7
duration: 1400ms
network: {latency: 3ms..8ms}
settings: {ranges: 5}
events:
  - {at: 300ms, partition: [[A, C], [others]]}
  - {at: 1000ms, heal: all}
expect:
  - no violations
figure: groups
