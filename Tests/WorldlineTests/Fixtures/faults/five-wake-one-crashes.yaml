protocol: raft
nodes: 12
duration: 3s
settings: {firstTimeouts: {G: 100ms}}
events:
  - {at: 500ms, pause: A}
  - {at: 500ms, pause: B}
  - {at: 500ms, pause: C}
  - {at: 500ms, pause: D}
  - {at: 500ms, pause: E}
  - {at: 500ms, pause: F}
  - {at: 1600ms, crash: F}
  - {at: 1600ms, resume: A}
  - {at: 1600ms, resume: B}
  - {at: 1600ms, resume: C}
  - {at: 1600ms, resume: D}
  - {at: 1600ms, resume: E}
