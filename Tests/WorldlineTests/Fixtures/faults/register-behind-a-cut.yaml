protocol: caspaxos
nodes: [A, B, C, D, E]
duration: 600ms

events:
  - {at: 5ms, propose: "x=1", to: A}
  - {at: 90ms, partition: [[A,B],[C,D,E]]}
  - {at: 100ms, propose: "x=2", to: B}
