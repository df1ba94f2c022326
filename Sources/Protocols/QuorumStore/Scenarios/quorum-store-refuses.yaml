# One side of the cut has too few of the nodes on which x lies, and refuses its clients.
title: Consistent, and not available
summary: cut off from the others, a node refuses a read and a write for which it reaches too few copies
protocol: quorum-store
nodes: [A, B, C, D, E]
seed: 7
duration: 480ms
settings: {sloppy: off}
events:
  - {at: 10ms, propose: "x=1", to: D}
  - {at: 60ms, partition: [[A, C], [others]]}
  - {at: 80ms, propose: "get x", to: A}
  - {at: 180ms, propose: "x=2", to: A}
  - {at: 200ms, propose: "x=3", to: D}
  - {at: 290ms, heal: all}
  - {at: 420ms, propose: "get x", to: D}
expect:
  - no violations
