protocol: quorum-store
nodes: 5
seed: 4417
duration: 5s
network: {latency: 2ms..8ms}
clients:
  - {name: client, asks: ["x={n}", get x], after: 100ms, patience: 300ms}
events: [{at: 2s, partition: [[A,B],[C,D,E]]},{at: 3500ms, heal: all}]
