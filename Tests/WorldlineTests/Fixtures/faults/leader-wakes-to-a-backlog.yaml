protocol: raft
nodes: 3
seed: 2110
duration: 2000ms
network: {latency: 5ms..15ms, loss: 3%}
events:
  - {at: 579ms, pause: leader}
  - {at: 1112ms, resume: stopped}
  - {at: 1201ms, pause: B}
  - {at: 1351ms, pause: A}
  - {at: 1381ms, resume: stopped}
  - {at: 1519ms, propose: "x=1", to: leader}
  - {at: 1546ms, propose: "y=2", to: leader}
  - {at: 1671ms, resume: stopped}
