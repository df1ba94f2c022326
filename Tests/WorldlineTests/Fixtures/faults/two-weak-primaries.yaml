protocol: viewstamped
nodes: [db-1, db-2, db-3, db-4, db-5, db-6, db-7]
seed: 271
duration: 6s
network: {latency: 2ms..8ms}
clients:
  - {name: [api, web], asks: ["x={n}", get x], after: 100ms, patience: 300ms}
events: [{at: 1500ms, partition: [[leader, follower 1],[others]]},{at: 2500ms, pause: db-5},{at: 2700ms, crash: db-6},{at: 3500ms, heal: all},{at: 4s, resume: stopped},{at: 4500ms, restart: stopped}]
