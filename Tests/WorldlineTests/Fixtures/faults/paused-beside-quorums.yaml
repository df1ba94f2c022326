protocol: pbft
nodes: 7
seed: 9
duration: 2s
clients:
  - {name: c1, asks: ["x={n}"], after: 150ms, count: 4}
events:
  - {at: 100ms, crash: A}
  - {at: 120ms, pause: B}
  - {at: 1500ms, resume: B}
