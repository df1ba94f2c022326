protocol: paxos
nodes: [A, B, C, D, E]
seed: 7608
duration: 400ms
events:
  - {at: 10ms, propose: x, to: A}
  - {at: 23ms, propose: z, to: B}
  - {at: 26ms, pause: B}
  - {at: 113ms, resume: B}
  - {at: 12ms, crash: C}
  - {at: 46ms, restart: C}
  - {at: 11ms, partition: [[D],[C,E,B,A]]}
  - {at: 97ms, heal: all}
