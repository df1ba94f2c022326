protocol: quorum-store
nodes: 9
seed: 1
duration: 2500ms
events:
  - {at: 382ms, partition: [[F, I, E, G], [others]]}
  - {at: 1061ms, heal: all}
  - {at: 290ms, propose: x=1, to: F}
  - {at: 357ms, propose: x=2, to: H}
  - {at: 384ms, propose: x=3, to: D}
  - {at: 774ms, propose: x=4, to: H}
  - {at: 872ms, propose: x=5, to: G}
  - {at: 891ms, propose: y=6, to: D}
