protocol: raft
nodes: 5
duration: 4s
events:
  - {at: 500ms, crash: leader}
  - {at: 2s, crash: follower 1}
  - {at: 2500ms, crash: follower 1}
  - {at: 3s, propose: "x=1", to: leader}
