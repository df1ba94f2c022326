protocol: omega-paxos
nodes: 5
seed: 19
duration: 900ms
events:
  - {at: 10ms, propose: x, to: A}
  - {at: 12ms, propose: y, to: C}
  - {at: 22ms, pause: A}
  - {at: 40ms, partition: [[B],[others]]}
  - {at: 260ms, resume: A}
  - {at: 400ms, heal: all}
