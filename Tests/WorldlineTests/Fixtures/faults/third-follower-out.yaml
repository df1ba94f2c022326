protocol: zab-ensemble
network: {latency: 1ms..3ms, order: sent}
settings: {heartbeat: 1s, syncLimit: 10s..10s, finalizeWait: 200ms}
nodes: [zook-prod-1, zook-prod-2, zook-prod-3, zook-prod-4, zook-prod-5]
seed: 861
duration: 87500ms
clients:
  - {name: [api, web], asks: ["x={n}", get x], after: 2500ms, patience: 3750ms}
events:
  - {at: 22500ms, crash: follower 1}
  - {at: 25000ms, pause: follower 1}
  - {at: 30000ms, crash: follower 1}
  - {at: 47500ms, restart: stopped}
  - {at: 60000ms, resume: stopped}
