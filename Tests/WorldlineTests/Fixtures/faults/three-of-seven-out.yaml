protocol: pbft
nodes: [pbft-prod-1, pbft-prod-2, pbft-prod-3, pbft-prod-4, pbft-prod-5, pbft-prod-6, pbft-prod-7]
seed: 476
duration: 7000ms
clients:
  - {name: [api, web], asks: ["x={n}", get x], after: 200ms, patience: 300ms}
events:
  - {at: 1800ms, crash: follower 1}
  - {at: 2000ms, pause: follower 1}
  - {at: 2400ms, crash: follower 1}
  - {at: 3800ms, restart: stopped}
  - {at: 4800ms, resume: stopped}
