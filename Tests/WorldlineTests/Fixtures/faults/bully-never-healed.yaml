protocol: bully
nodes: 5
duration: 2s
events:
  - {at: 300ms, partition: [[A,B],[others]]}
