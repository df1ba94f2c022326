protocol: raft
nodes: 5
duration: 5s
events:
  - {at: 1s, crash: A}
  - {at: 1s, crash: B}
  - {at: 3s, restart: A}
