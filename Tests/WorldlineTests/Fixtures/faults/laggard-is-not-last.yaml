protocol: quorum-store
nodes: 6
seed: 5
duration: 2500ms
events:
  - {at: 528ms, partition: [[D, C, E], [others]]}
  - {at: 902ms, heal: all}
  - {at: 251ms, crash: F}
  - {at: 651ms, restart: F}
  - {at: 258ms, propose: y=1, to: C}
  - {at: 377ms, propose: x=2, to: C}
  - {at: 656ms, propose: x=3, to: E}
  - {at: 698ms, propose: y=4, to: C}
  - {at: 877ms, propose: y=5, to: E}
  - {at: 918ms, propose: y=6, to: C}
