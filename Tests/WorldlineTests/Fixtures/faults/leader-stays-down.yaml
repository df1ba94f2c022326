protocol: raft
nodes: 7
seed: 8
duration: 5000ms
network: {latency: 2ms..8ms}
clients:
  - {name: client, asks: ["x={n}"], after: 200ms, patience: 300ms}
events: [{at: 1713ms, crash: leader}]
