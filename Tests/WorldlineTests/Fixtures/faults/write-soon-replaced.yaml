protocol: store
nodes: 5
seed: 8
duration: 2500ms
events:
  - {at: 352ms, partition: [[B, C], [others]]}
  - {at: 1050ms, heal: all}
  - {at: 24ms, propose: y=1, to: C}
  - {at: 382ms, propose: y=2, to: D}
  - {at: 850ms, propose: y=3, to: D}
  - {at: 926ms, propose: y=4, to: B}
  - {at: 1025ms, propose: y=5, to: C}
  - {at: 1036ms, propose: y=6, to: A}
