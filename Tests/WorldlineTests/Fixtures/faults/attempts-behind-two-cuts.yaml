protocol: multi-paxos
nodes: 5
seed: 3004
duration: 1500ms
network: {latency: 5ms..15ms, loss: 0%}
events:
  - {at: 432ms, partition: [[B], [others]]}
  - {at: 530ms, propose: "y=2", to: leader}
  - {at: 626ms, crash: leader}
  - {at: 857ms, partition: [[C], [others]], oneWay: true}
  - {at: 957ms, propose: "x=1", to: leader}
  - {at: 1326ms, heal: all}
