protocol: raft
nodes: 5
duration: 3s
settings: {firstTimeouts: {A: 100ms}}
events:
  - {at: 500ms, partition: [[A], [B, C]]}
  - {at: 1s, crash: E}
  - {at: 2s, heal: all}
