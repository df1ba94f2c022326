protocol: two-phase-commit
nodes: [A,B,C,D,TM]
duration: 1s
settings: {unwilling: [C]}
events:
  - {at: 10ms, propose: "transfer", to: A}
  - {at: 35ms, crash: B}
  - {at: 500ms, restart: B}
