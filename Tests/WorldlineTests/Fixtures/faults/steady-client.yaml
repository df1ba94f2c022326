protocol: raft
nodes: 5
seed: 30239
duration: 3s
network: {latency: 2ms..8ms}
clients:
  - {name: client, asks: ["x={n}"], after: 100ms, patience: 300ms}
events: []
