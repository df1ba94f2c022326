protocol: quorum-store
nodes: [A, B, C, D, E, F]
seed: 51
duration: 900ms
clients:
  - {name: [c1,c2], asks: ["x={n}", get x], after: 100ms, tries: 1}
events:
  - {at: 150ms, pause: B}
  - {at: 150ms, pause: E}
  - {at: 150ms, crash: D}
  - {at: 600ms, resume: stopped}
