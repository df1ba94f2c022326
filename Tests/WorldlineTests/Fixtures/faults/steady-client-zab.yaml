protocol: zab-ensemble
nodes: 5
seed: 31345
duration: 10s
network: {latency: 2ms..8ms}
clients:
  - {name: client, asks: ["x={n}"], after: 100ms, patience: 300ms}
events: [{at: 2s, partition: [[leader, follower 1],[others]]},{at: 4s, heal: all},{at: 7s, pause: leader},{at: 8s, resume: stopped}]
