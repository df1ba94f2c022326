# The keys from t on become a range of their own, whose lease goes to C; later it is merged back. x is written and read all along.
title: Split, transfer, merge
summary: a range is split, the lease of its new half goes to another node, and the halves are merged again
protocol: multi-raft
nodes: [A, B, C]
seed: 7
duration: 60s
network: {latency: 3ms..8ms}
settings: {ranges: 2}
events:
  - {at: 80ms, propose: "x=1", to: B}
  - {at: 160ms, propose: split t, to: B}
  - {at: 360ms, propose: transfer x C, to: B}
  - {at: 470ms, propose: "x=2", to: C}
  - {at: 560ms, propose: merge x, to: C}
  - {at: 820ms, propose: get x, to: B}
expect:
  - no violations
figure: groups
