protocol: raft
nodes: 5
seed: 20157
duration: 5s
network: {latency: 2ms..8ms, loss: 5%}
clients:
  - {name: client, asks: ["x={n}"], after: 100ms, patience: 300ms}
events: []
