protocol: viewstamped
nodes: 5
seed: 5474
duration: 4s
network: {latency: 2ms..8ms, loss: 5%}
clients:
  - {name: client, asks: ["x={n}"], after: 100ms, patience: 300ms}
events: []
