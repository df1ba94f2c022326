protocol: raft
nodes: 5
duration: 240s
events:
  - {at: 30s, crash: leader}
  - {at: 190s, crash: leader}
