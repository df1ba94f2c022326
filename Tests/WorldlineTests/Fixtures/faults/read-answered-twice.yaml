protocol: quorum-store
nodes: 7
seed: 88
duration: 1500ms
network: {loss: 5%}
clients:
  - {name: [c1, c2], asks: ["x={n}", get x], after: 150ms}
faults: {crashes: 2..2, partitions: 1..1, between: 100ms..900ms}
