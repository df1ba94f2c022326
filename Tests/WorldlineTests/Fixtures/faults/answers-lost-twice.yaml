protocol: raft
nodes: 3
duration: 6s
settings: {firstTimeouts: {A: 100ms}}
clients:
  - {name: c1, asks: ["x={n}"], after: 50ms, start: 200ms, tries: 1}
network:
  rules:
   - drop every message to c1 sent 1s..1.5s
   - drop every message to c1 sent 3.2s..6s
