protocol: raft
nodes: [A, B, C, D, E, F, G, H]
seed: 6693
duration: 2000ms
network: {latency: 5ms..15ms, loss: 3%}
events:
  - {at: 1031ms, propose: x=1, to: leader}
  - {at: 1045ms, pause: leader}
  - {at: 1194ms, propose: x=2, to: leader}
  - {at: 1434ms, resume: stopped}
