protocol: quorum-store
nodes: 7
seed: 7
duration: 2500ms
events:
  - {at: 561ms, partition: [[E, D, F], [others]]}
  - {at: 1102ms, heal: all}
  - {at: 237ms, propose: y=1, to: C}
  - {at: 1014ms, propose: x=2, to: E}
  - {at: 1039ms, propose: x=3, to: D}
  - {at: 1054ms, propose: y=4, to: F}
  - {at: 1083ms, propose: y=5, to: C}
  - {at: 1143ms, propose: y=6, to: C}
