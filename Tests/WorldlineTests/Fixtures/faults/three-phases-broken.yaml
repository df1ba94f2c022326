protocol: three-phase-commit
nodes: 6
duration: 3s
events:
  - {at: 10ms, propose: x, to: A}
  - {at: 20ms, pause: C}
  - {at: 38ms, crash: A}
  - {at: 45ms, partition: [[B,C],[others]]}
  - {at: 500ms, crash: E}
  - {at: 1s, resume: C}
  - {at: 1.5s, restart: A}
  - {at: 2s, heal: all}
