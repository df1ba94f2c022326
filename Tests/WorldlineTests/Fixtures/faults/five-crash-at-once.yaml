protocol: raft
nodes: 5
duration: 1500ms
settings: {firstTimeouts: {A: 100ms}}
events:
  - {at: 300ms, crash: A}
  - {at: 300ms, crash: B}
  - {at: 300ms, crash: C}
  - {at: 300ms, crash: D}
  - {at: 300ms, crash: E}
  - {at: 600ms, restart: stopped}
