protocol: multi-paxos
nodes: 6
seed: 5449
duration: 1500ms
network: {latency: 5ms..15ms, loss: 0%}
events:
  - {at: 913ms, partition: [[F], [others]]}
  - {at: 999ms, partition: [[F, D], [others]]}
