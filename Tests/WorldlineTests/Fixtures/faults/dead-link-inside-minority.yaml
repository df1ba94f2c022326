protocol: raft
nodes: 5
duration: 4s
settings: {firstTimeouts: {A: 100ms}}
network:
  rules:
   - drop every message from B to A sent 500ms..4s
events:
  - {at: 1.5s, partition: [[A,B],[C,D,E]]}
  - {at: 2.6s, heal: all}
