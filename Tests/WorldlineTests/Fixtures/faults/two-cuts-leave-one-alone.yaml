protocol: raft
nodes: 5
duration: 1500ms
settings: {firstTimeouts: {A: 100ms}}
events:
  - {at: 300ms, partition: [[A],[B,C,D]]}
  - {at: 300ms, partition: [[A],[E]]}
  - {at: 1000ms, heal: all}
