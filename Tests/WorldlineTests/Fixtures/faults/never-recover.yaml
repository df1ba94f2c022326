protocol: viewstamped
nodes: [oslo, paris, dublin, madrid, zurich]
seed: 23860
duration: 6s
network: {latency: 2ms..8ms}
clients:
  - {name: [api, web], asks: ["x={n}", get x], after: 100ms, patience: 300ms}
events: [{at: 1500ms, crash: leader},{at: 2s, crash: follower 1},{at: 2500ms, crash: follower 1},{at: 3500ms, restart: stopped}]
