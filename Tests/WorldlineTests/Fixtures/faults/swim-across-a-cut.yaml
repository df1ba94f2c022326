protocol: swim
nodes: [A, B, C, D, E]
duration: 3s

events:
  - {at: 200ms, partition: [[A,B],[C,D,E]]}
  - {at: 2s, heal: all}
