protocol: raft-service
nodes: 5
duration: 3s
settings: {learners: [D, E], firstTimeouts: {A: 100ms}}
events:
  - {at: 500ms, crash: E}
  - {at: 1s, crash: B}
  - {at: 1.5s, crash: C}
  - {at: 2.5s, restart: B}
