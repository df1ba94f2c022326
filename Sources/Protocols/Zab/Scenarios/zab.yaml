# All histories are empty, so that the highest node is elected.
title: Zab from the start
summary: an election, discovery, synchronisation and one write
protocol: zab-ensemble
nodes: [A, B, C]
seed: 7
duration: 170ms
network: {order: sent}
settings: {heartbeat: 120ms}
events:
  - {at: 125ms, propose: "x=1", to: leader}
expect:
  - commit "x=1" on all nodes
  - no violations
