protocol: paxos
nodes: [n1, n2, n3, n4, n5, n6, n7, n8, n9]
seed: 3404
duration: 300ms
events:
  - {at: 11ms, propose: x=2, to: n7}
  - {at: 21ms, partition: [[n2, n5, n8], [others]]}
  - {at: 23ms, propose: x=1, to: n3}
  - {at: 32ms, partition: [[n3, n5, n7, n8], [others]]}
  - {at: 57ms, heal: all}
  - {at: 61ms, heal: all}
  - {at: 61ms, pause: n6}
  - {at: 132ms, resume: n6}
