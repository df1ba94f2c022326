protocol: quorum-store
nodes: 5
seed: 3
duration: 2500ms
events:
  - {at: 481ms, partition: [[D, E], [others]]}
  - {at: 1025ms, heal: all}
  - {at: 111ms, propose: y=1, to: C}
  - {at: 152ms, propose: x=2, to: E}
  - {at: 381ms, propose: x=3, to: E}
  - {at: 556ms, propose: x=4, to: E}
  - {at: 929ms, propose: x=5, to: B}
  - {at: 931ms, propose: y=6, to: B}
