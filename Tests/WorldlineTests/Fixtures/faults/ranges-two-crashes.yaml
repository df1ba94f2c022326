protocol: multi-raft
nodes: 5
duration: 2s
settings: {}
events:
  - {at: 500ms, crash: A}
  - {at: 600ms, crash: B}
  - {at: 1400ms, restart: stopped}
