protocol: raft
nodes: 5
duration: 5s
events:
  - {at: 1s, crash: E}
  - {at: 1s, partition: [[A],[others]]}
  - {at: 3s, heal: all}
