protocol: pbft
nodes: 7
seed: 4
duration: 1500ms
settings: {lies: {A: equivocate}}
events:
  - {at: 10ms, propose: "x=1", to: A}
  - {at: 15ms, partition: [[F,G],[others]], oneWay: true}
  - {at: 200ms, propose: "x=2", to: C}
  - {at: 600ms, heal: all}
