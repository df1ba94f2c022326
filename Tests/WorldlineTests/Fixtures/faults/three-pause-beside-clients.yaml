protocol: raft
nodes: [A, B, C, D, E, F, G]
seed: 6773
duration: 3000ms
clients:
  - {name: alice, asks: ["x={n}"], after: 200ms, patience: 300ms}
events:
  - {at: 1437ms, pause: G}
  - {at: 1644ms, resume: G}
  - {at: 1437ms, pause: C}
  - {at: 1644ms, resume: C}
  - {at: 1437ms, pause: E}
  - {at: 1644ms, resume: E}
