protocol: viewstamped
nodes: 7
seed: 3006
duration: 1500ms
network: {latency: 5ms..15ms, loss: 0%}
events:
  - {at: 482ms, propose: "x=1", to: leader}
  - {at: 646ms, crash: leader}
  - {at: 660ms, partition: [[E, C, B], [others]]}
  - {at: 932ms, crash: leader}
  - {at: 1185ms, propose: "y=2", to: leader}
  - {at: 1434ms, heal: all}
