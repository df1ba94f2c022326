protocol: viewstamped
nodes: 3
seed: 2003
duration: 3000ms
network: {latency: 5ms..15ms, loss: 3%}
events:
  - {at: 1007ms, propose: "y=2", to: leader}
  - {at: 1512ms, partition: [[B], [others]]}
  - {at: 1930ms, propose: "x=1", to: leader}
  - {at: 1976ms, heal: all}
