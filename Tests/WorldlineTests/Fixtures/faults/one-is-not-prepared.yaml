protocol: two-phase-commit
nodes: [A,B,C,D,TM]
seed: 5
duration: 1200ms
network: {rules: [drop the first prepare to C]}
events:
  - {at: 10ms, propose: transfer, to: A}
  - {at: 50ms, crash: TM}
  - {at: 100ms, crash: B}
  - {at: 500ms, restart: B}
  - {at: 900ms, restart: TM}
