protocol: caspaxos
nodes: 5
seed: 2888
duration: 5s
network: {latency: 2ms..8ms}
clients:
  - {name: client, asks: ["x={n}", get x], after: 100ms, patience: 300ms}
events: [{at: 2s, crash: A},{at: 3500ms, restart: A}]
