protocol: raft
nodes: 5
seed: 14903
duration: 5s
network: {latency: 2ms..8ms}
clients:
  - {name: client, asks: ["x={n}"], after: 100ms, patience: 300ms}
events: [{at: 2s, crash: leader},{at: 3500ms, restart: stopped}]
