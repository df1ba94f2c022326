protocol: store
nodes: [A,B,C]
duration: 2s
events:
  - {at: 20ms, propose: x=1, to: A}
  - {at: 400ms, partition: [[C],[others]]}
  - {at: 500ms, propose: x=2, to: B}
  - {at: 600ms, propose: x=3, to: C}
