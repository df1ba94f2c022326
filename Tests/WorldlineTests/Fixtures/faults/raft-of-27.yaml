protocol: raft
nodes: 27
duration: 2s
events:
  - {at: 500ms, propose: "x=1", to: leader}
  - {at: 700ms, crash: leader}
  - {at: 1400ms, propose: "x=2", to: leader}
