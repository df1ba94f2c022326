protocol: viewstamped
nodes: 5
seed: 2115
duration: 2000ms
network: {latency: 5ms..15ms, loss: 1%}
events:
  - {at: 385ms, propose: "y=2", to: leader}
  - {at: 447ms, propose: "x=1", to: leader}
  - {at: 571ms, propose: "z=3", to: leader}
  - {at: 581ms, crash: leader}
  - {at: 808ms, partition: [[B, A], [others]]}
  - {at: 1085ms, restart: stopped}
  - {at: 1697ms, heal: all}
