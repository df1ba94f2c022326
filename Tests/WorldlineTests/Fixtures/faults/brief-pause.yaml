protocol: zab-ensemble
nodes: [A, B, C, D, E, F, G, H]
seed: 99
duration: 2000ms
events:
  - {at: 604ms, propose: "x=1", to: C}
  - {at: 544ms, pause: leader}
  - {at: 780ms, resume: stopped}
