protocol: raft
nodes: 3
seed: 3
duration: 420ms
events:
  - {at: 260ms, pause: follower 1}
