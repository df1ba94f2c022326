protocol: raft
nodes: 9
seed: 2103
duration: 3000ms
network: {latency: 5ms..15ms, loss: 3%}
events:
  - {at: 600ms, partition: [[leader], [others]]}
  - {at: 621ms, partition: [[A, I], [others]], oneWay: true}
  - {at: 1452ms, heal: all}
  - {at: 1460ms, heal: all}
  - {at: 1613ms, propose: "y=2", to: leader}
  - {at: 2006ms, propose: "x=1", to: leader}
  - {at: 2403ms, propose: "z=3", to: leader}
