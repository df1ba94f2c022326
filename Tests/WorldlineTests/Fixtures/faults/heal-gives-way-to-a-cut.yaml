protocol: raft
nodes: 5
duration: 3s
settings: {firstTimeouts: {A: 100ms}}
events:
  - {at: 500ms, partition: [[A],[others]]}
  - {at: 1200ms, heal: all}
  - {at: 1200ms, partition: [[A],[C,D,E]]}
