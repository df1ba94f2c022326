protocol: two-phase-commit
nodes: 8
seed: 2
duration: 30s
events:
  - {at: 10ms, propose: transfer, to: A}
  - {at: 35ms, crash: H}
  - {at: 10s, crash: C}
  - {at: 20s, restart: H}
  - {at: 25s, restart: C}
