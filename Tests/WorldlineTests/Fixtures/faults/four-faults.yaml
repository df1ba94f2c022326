protocol: raft
nodes: [oslo, paris, dublin, madrid, zurich]
seed: 30660
duration: 6s
network: {latency: 2ms..8ms}
clients:
  - {name: [api], asks: ["x={n}", get x], after: 100ms, patience: 300ms}
events: [{at: 1500ms, crash: follower 1},{at: 1800ms, pause: follower 1},{at: 2s, crash: follower 1},{at: 2600ms, crash: leader},{at: 3200ms, resume: stopped},{at: 4s, restart: stopped}]
