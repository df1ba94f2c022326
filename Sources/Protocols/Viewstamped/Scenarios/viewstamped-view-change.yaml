# Nobody is elected: view 2 belongs to B, which takes the best log of a majority.
title: A view change
summary: the primary crashes, and the next replica in turn begins a view
protocol: viewstamped
nodes: [A, B, C]
seed: 7
duration: 400ms
network: {order: sent}
settings: {heartbeat: 100ms}
events:
  - {at: 10ms, propose: "x=1", to: A}
  - {at: 60ms, crash: A}
expect:
  - commit "x=1" on B
  - no violations
