protocol: raft
nodes: 5
seed: 3100
duration: 1500ms
network: {latency: 5ms..15ms, loss: 1%}
events:
  - {at: 362ms, propose: "x=1", to: leader}
  - {at: 496ms, partition: [[E, B], [others]]}
  - {at: 679ms, pause: B}
  - {at: 1294ms, resume: stopped}
  - {at: 1300ms, heal: all}
