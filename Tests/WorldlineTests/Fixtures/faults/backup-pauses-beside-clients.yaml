protocol: viewstamped
nodes: [A, B, C, D, E, F]
seed: 5967
duration: 3000ms
clients:
  - {name: alice, asks: ["x={n}"], after: 200ms, patience: 300ms}
events:
  - {at: 654ms, pause: D}
  - {at: 1330ms, resume: D}
