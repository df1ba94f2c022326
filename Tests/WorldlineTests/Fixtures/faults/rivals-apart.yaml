protocol: raft
nodes: [raft-prod-1, raft-prod-2, raft-prod-3, raft-prod-4, raft-prod-5]
seed: 637
duration: 3500ms
clients:
  - {name: [api, web], asks: ["x={n}", get x], after: 100ms, patience: 150ms}
events:
  - {at: 1000ms, crash: leader}
  - {at: 1100ms, partition: [[raft-prod-2, raft-prod-3],[others]]}
  - {at: 1800ms, restart: stopped}
  - {at: 2400ms, heal: all}
