protocol: store
nodes: [A, B, C, D, E]
seed: 1169
duration: 3000ms
events:
  - {at: 545ms, propose: "x=1", to: E}
  - {at: 703ms, propose: "x=2", to: C}
  - {at: 914ms, propose: "x=3", to: A}
  - {at: 566ms, crash: C}
  - {at: 751ms, restart: stopped}
