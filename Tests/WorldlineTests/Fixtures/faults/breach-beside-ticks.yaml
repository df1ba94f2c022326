protocol: three-phase-commit
nodes: [n1, n2, n3, n4, n5, n6, n7]
seed: 2931
duration: 4000ms
events:
  - {at: 30ms, partition: [[n6, n7], [others]]}
  - {at: 1001ms, heal: all}
  - {at: 80ms, pause: n1}
  - {at: 1684ms, resume: n1}
  - {at: 10ms, propose: x=1, to: n1}
