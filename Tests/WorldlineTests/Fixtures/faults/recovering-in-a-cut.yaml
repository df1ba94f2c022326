protocol: viewstamped
nodes: 7
seed: 77703
duration: 1500ms
network: {latency: 5ms..15ms, loss: 0%}
events:
  - {at: 412ms, propose: "z=3", to: leader}
  - {at: 523ms, partition: [[C, G, E], [others]]}
  - {at: 552ms, crash: leader}
  - {at: 752ms, propose: "y=2", to: leader}
  - {at: 871ms, restart: stopped}
  - {at: 954ms, propose: "x=1", to: leader}
  - {at: 1241ms, heal: all}
