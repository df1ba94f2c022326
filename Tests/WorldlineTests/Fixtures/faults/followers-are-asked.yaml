protocol: raft
nodes: [A, B, C, D, E, F, G, H]
seed: 7029
duration: 2000ms
events:
  - {at: 1074ms, propose: "x=1", to: E}
  - {at: 1096ms, propose: "x=2", to: D}
  - {at: 975ms, propose: "x=3", to: E}
  - {at: 555ms, crash: leader}
  - {at: 791ms, restart: stopped}
