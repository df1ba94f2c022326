protocol: viewstamped
nodes: [view-prod-1, view-prod-2, view-prod-3, view-prod-4, view-prod-5]
seed: 29
duration: 3500ms
clients:
  - {name: [api, web], asks: ["x={n}", get x], after: 100ms, patience: 150ms}
events:
  - {at: 900ms, crash: follower 1}
  - {at: 1000ms, pause: follower 1}
  - {at: 1200ms, crash: follower 1}
  - {at: 1900ms, restart: stopped}
  - {at: 2400ms, resume: stopped}
