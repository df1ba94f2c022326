protocol: multi-paxos
nodes: 7
duration: 90s
network: {loss: 5%}
clients:
  - {name: c1, asks: ["x={n}"], after: 1s}
events:
  - {at: 10s, pause: leader}
  - {at: 15s, crash: leader}
  - {at: 20s, partition: [[A, B, C], [others]]}
  - {at: 40s, resume: stopped}
  - {at: 60s, heal: all}
