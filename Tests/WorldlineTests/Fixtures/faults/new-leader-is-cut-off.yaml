protocol: raft
nodes: 5
duration: 3s
settings: {firstTimeouts: {A: 100ms}}
events:
  - {at: 500ms, pause: A}
  - {at: 1290ms, partition: [[C],[others]]}
