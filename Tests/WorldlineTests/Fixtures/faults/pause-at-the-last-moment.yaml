protocol: multi-paxos
nodes: 6
seed: 3111
duration: 1500ms
network: {latency: 5ms..15ms, loss: 0%}
events:
  - {at: 407ms, partition: [[D, F, A], [others]]}
  - {at: 470ms, propose: "z=3", to: leader}
  - {at: 923ms, heal: all}
  - {at: 953ms, pause: B}
  - {at: 1078ms, propose: "x=1", to: leader}
  - {at: 1260ms, propose: "y=2", to: leader}
