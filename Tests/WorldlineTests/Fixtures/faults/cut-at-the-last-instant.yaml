protocol: raft
nodes: 7
seed: 1
duration: 300ms
events:
  - {at: 300ms, partition: [[A],[B,C,D,E,F,G]]}
