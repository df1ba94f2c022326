protocol: store
nodes: [A, B, C, D, E]
seed: 2
duration: 1790ms
events:
  - {at: 523ms, propose: "x=1", to: C}
  - {at: 607ms, propose: "x=2", to: E}
  - {at: 404ms, partition: [[A], [others]], oneWay: true}
  - {at: 741ms, heal: all}
  - {at: 786ms, partition: [[D], [others]]}
  - {at: 1152ms, heal: all}
  - {at: 1342ms, pause: E}
  - {at: 1572ms, resume: stopped}
