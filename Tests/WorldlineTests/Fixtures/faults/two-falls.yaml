protocol: raft
nodes: 7
duration: 1500ms
events:
  - {at: 400ms, propose: "x=1", to: leader}
  - {at: 500ms, crash: leader}
  - {at: 900ms, crash: leader}
