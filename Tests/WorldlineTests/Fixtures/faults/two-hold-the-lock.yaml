protocol: lease-lock
nodes: [A,B,C,D,S]
duration: 3s
events:
  - {at: 500ms, partition: [[leader],[S]]}
  - {at: 400ms, clockRate: 30%, of: leader}
  - {at: 2000ms, partition: [[A,B,C],[S]]}
