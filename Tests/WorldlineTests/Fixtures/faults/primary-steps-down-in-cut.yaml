protocol: pbft
nodes: [n1, n2, n3, n4, n5]
seed: 9449
duration: 2000ms
events:
  - {at: 121ms, propose: x=1, to: n1}
  - {at: 610ms, pause: n2}
  - {at: 857ms, resume: n2}
  - {at: 921ms, propose: x=3, to: n3}
  - {at: 954ms, partition: [[n2, n1], [others]]}
  - {at: 1146ms, propose: x=2, to: n4}
  - {at: 1523ms, heal: all}
