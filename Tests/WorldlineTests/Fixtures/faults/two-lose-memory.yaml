title: Two lose memory
protocol: viewstamped
nodes: 3
seed: 3
duration: 5000ms
network: {latency: 2ms..8ms}
clients:
  - {name: client, asks: ["x={n}"], after: 50ms, patience: 300ms}
events: [{at: 1000ms, crash: B},{at: 1500ms, crash: C},{at: 2000ms, restart: B},{at: 2500ms, restart: C}]
