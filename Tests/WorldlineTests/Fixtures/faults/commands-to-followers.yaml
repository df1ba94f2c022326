protocol: raft
nodes: [n1, n2, n3, n4, n5, n6, n7]
seed: 21
duration: 2000ms
events:
  - {at: 104ms, propose: x=2, to: n6}
  - {at: 530ms, propose: x=1, to: n3}
  - {at: 554ms, partition: [[n4], [others]]}
  - {at: 627ms, partition: [[n4], [others]]}
  - {at: 747ms, heal: all}
  - {at: 758ms, heal: all}
  - {at: 758ms, propose: x=3, to: n3}
  - {at: 864ms, partition: [[n1, n5, n6], [others]]}
  - {at: 1064ms, heal: all}
