protocol: raft
nodes: 3
duration: 8s
settings: {firstTimeouts: {A: 100ms}, heartbeat: 1s, electionTimeout: 3s..5s}
network:
  rules: [drop every message from A sent 1200ms..1260ms]
clients:
  - {name: c1, asks: ["x={n}"], every: 5ms, start: 1200ms, count: 10, tries: 1, nodes: [A]}
