protocol: raft
nodes: ["1", "2", "3", "4", "5", "6", "7"]
duration: 3s
events:
  - {at: 600ms, pause: leader}
  - {at: 1400ms, pause: leader}
