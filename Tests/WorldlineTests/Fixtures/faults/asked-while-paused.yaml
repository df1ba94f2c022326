protocol: raft
nodes: 5
duration: 1s
settings: {firstTimeouts: {A: 100ms}}
events:
  - {at: 300ms, pause: A}
  - {at: 310ms, propose: x=1, to: A}
  - {at: 380ms, resume: A}
