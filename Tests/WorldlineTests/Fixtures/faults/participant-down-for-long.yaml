protocol: two-phase-commit
nodes: 6
duration: 3s
events:
  - {at: 10ms, propose: transfer, to: A}
  - {at: 30ms, crash: B}
  - {at: 2500ms, restart: B}
