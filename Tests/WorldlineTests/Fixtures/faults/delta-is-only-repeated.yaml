protocol: crdt
nodes: [A, B, C, D, E, F]
seed: 28
duration: 2s
events:
  - {at: 20ms, propose: add cart milk, to: A}
  - {at: 300ms, crash: E}
  - {at: 300ms, crash: F}
  - {at: 400ms, partition: [[A,B],[others]]}
  - {at: 500ms, propose: likes+=2, to: B}
  - {at: 600ms, propose: remove cart milk, to: C}
  - {at: 1s, heal: all}
  - {at: 1400ms, restart: stopped}
