protocol: quorum-store
nodes: 5
seed: 7
duration: 60s
network: {latency: 2ms..8ms}
clients:
  - {name: alice, asks: ["x={n}", get x], after: 400ms, patience: 300ms}
events: [{at: 10s, crash: E},{at: 12s, restart: E},{at: 30s, crash: A},{at: 30s, crash: B},{at: 30s, crash: C},{at: 34s, restart: A},{at: 34s, restart: B},{at: 34s, restart: C}]
