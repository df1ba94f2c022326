protocol: raft-service
nodes: 3
duration: 3s
settings: {firstTimeouts: {A: 50ms}}
events:
  - {at: 500ms, propose: transfer B, to: A}
  - {at: 1500ms, propose: transfer C, to: B}
  - {at: 1510ms, pause: C}
  - {at: 1510ms, crash: A}
  - {at: 2500ms, resume: C}
