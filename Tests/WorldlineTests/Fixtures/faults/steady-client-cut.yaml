protocol: multi-paxos
nodes: 5
seed: 7978
duration: 6s
network: {latency: 2ms..8ms}
clients:
  - {name: client, asks: ["x={n}"], after: 100ms, patience: 300ms}
events: [{at: 2s, partition: [[leader, follower 1],[others]]},{at: 4s, heal: all}]
