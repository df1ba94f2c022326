protocol: raft
nodes: 5
duration: 3s
settings: {firstTimeouts: {A: 100ms}}
network:
  rules: [drop every message to A sent 1s..2s]
events:
  - {at: 800ms, crash: E}
  - {at: 1.2s, propose: "x=1", to: leader}
