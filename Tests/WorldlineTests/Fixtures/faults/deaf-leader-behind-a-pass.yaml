protocol: raft
nodes: [A,B,C]
duration: 4s
settings: {firstTimeouts: {A: 100ms}}
network:
  rules:
   - pass the first RequestVote
   - drop every message to A sent 1s..3s
