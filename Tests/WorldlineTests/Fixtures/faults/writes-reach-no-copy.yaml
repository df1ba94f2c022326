protocol: quorum-store
nodes: 9
seed: 1
duration: 2500ms
events:
  - {at: 353ms, partition: [[H, G, C, A], [others]]}
  - {at: 1044ms, heal: all}
  - {at: 220ms, propose: y=1, to: A}
  - {at: 444ms, propose: x=2, to: F}
  - {at: 446ms, propose: x=3, to: I}
  - {at: 629ms, propose: x=4, to: C}
  - {at: 727ms, propose: y=5, to: C}
  - {at: 926ms, propose: x=6, to: C}
