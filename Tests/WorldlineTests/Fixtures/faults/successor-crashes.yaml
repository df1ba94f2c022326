protocol: raft
nodes: 5
duration: 3600s
settings: {heartbeat: 500ms, electionTimeout: 1s..2s}
events:
  - {at: 10s, crash: leader}
  - {at: 25s, crash: leader}
