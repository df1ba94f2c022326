protocol: raft
nodes: 6
seed: 2004
duration: 3000ms
network: {latency: 5ms..15ms, loss: 0%}
events:
  - {at: 1850ms, propose: "y=2", to: leader}
  - {at: 1866ms, partition: [[B, F], [others]]}
  - {at: 2116ms, propose: "z=3", to: leader}
  - {at: 2122ms, heal: all}
  - {at: 2588ms, propose: "x=1", to: leader}
