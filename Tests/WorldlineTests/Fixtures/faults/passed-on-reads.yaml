protocol: pbft
nodes: [db-1, db-2, db-3, db-4, db-5, db-6, db-7]
seed: 173
duration: 6s
network: {latency: 2ms..8ms}
clients:
  - {name: [api], asks: ["x={n}", get x], after: 100ms, patience: 300ms}
events: [{at: 2s, partition: [[db-1,db-2,db-3],[others]]},{at: 2500ms, crash: db-6},{at: 3500ms, heal: all},{at: 4500ms, restart: stopped}]
