protocol: store
nodes: [A, B, C, D, E, F]
seed: 29
duration: 2s
events:
  - {at: 20ms, propose: x=1, to: A}
  - {at: 300ms, pause: E}
  - {at: 300ms, pause: F}
  - {at: 400ms, partition: [[A,B],[others]]}
  - {at: 500ms, propose: x=2, to: B}
  - {at: 600ms, propose: x=3, to: C}
  - {at: 1s, heal: all}
  - {at: 1400ms, resume: stopped}
