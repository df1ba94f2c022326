protocol: bully
nodes: 5
duration: 4s
events:
  - {at: 1s, partition: [[A,B],[C,D],[E]]}
  - {at: 1.5s, partition: [[A],[others]]}
  - {at: 2s, heal: first}
  - {at: 2.5s, pause: leader}
  - {at: 2.6s, propose: y=1, to: leader}
