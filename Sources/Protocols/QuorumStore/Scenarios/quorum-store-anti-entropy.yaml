# With R = 1 and no repair, C would go on answering that there is no x.
title: Anti-entropy mends a missed write
summary: C misses a write and reads nothing, until a comparison of hash trees has brought it
protocol: quorum-store
nodes: [A, B, C]
seed: 7
duration: 420ms
network:
  rules: [drop every write to C]
settings: {reads: 1, repair: off, antiEntropy: 150ms..290ms}
events:
  - {at: 10ms, propose: "x=1", to: A}
  - {at: 60ms, propose: "get x", to: C}
  - {at: 385ms, propose: "get x", to: C}
expect:
  - no violations
