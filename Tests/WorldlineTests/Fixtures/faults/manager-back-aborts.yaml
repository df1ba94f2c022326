protocol: two-phase-commit
nodes: [A,B,C,D,TM]
duration: 1500ms
settings: {}
events:
  - {at: 10ms, propose: transfer, to: A}
  - {at: 45ms, crash: TM}
  - {at: 700ms, restart: TM}
