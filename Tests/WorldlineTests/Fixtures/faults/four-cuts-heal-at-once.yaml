protocol: raft
nodes: 5
duration: 3s
settings: {firstTimeouts: {A: 100ms}}
events:
  - {at: 500ms, partition: [[A],[B]]}
  - {at: 500ms, partition: [[A],[C]]}
  - {at: 500ms, partition: [[A],[D]]}
  - {at: 500ms, partition: [[A],[E]]}
  - {at: 1200ms, heal: all}
