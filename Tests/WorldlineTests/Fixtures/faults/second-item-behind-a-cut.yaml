protocol: plumtree
nodes: 12
seed: 5
duration: 5s
network: {latency: 5ms..25ms}
events:
  - {at: 3s, propose: m1, to: A}
  - {at: 3280ms, partition: [[K,L],[others]]}
  - {at: 3300ms, propose: m2, to: C}
