protocol: store
nodes: [A, B, C, D, E, F, G, H]
seed: 7028
duration: 3000ms
events:
  - {at: 1065ms, propose: "x=1", to: G}
  - {at: 492ms, crash: G}
  - {at: 566ms, restart: stopped}
