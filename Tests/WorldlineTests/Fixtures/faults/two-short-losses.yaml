protocol: raft
nodes: [A,B,C]
duration: 4s
settings: {firstTimeouts: {A: 100ms}, heartbeat: 1s, electionTimeout: 5s..6s}
network:
  rules:
   - drop every message to A sent 1100ms..1150ms
   - drop every message to A sent 2100ms..2150ms
events:
  - {at: 1.5s, note: hi}
