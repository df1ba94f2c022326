protocol: pbft
nodes: 7
seed: 152
duration: 5000ms
network: {latency: 2ms..8ms}
clients:
  - {name: client, asks: ["x={n}"], after: 50ms, patience: 300ms}
events: [{at: 3258ms, crash: F}, {at: 3575ms, restart: F}]
