protocol: two-phase-commit
nodes: [A, B, C, TM]
duration: 1s
settings: {timeout: 400ms}
network: {rules: ["drop every prepared from C"]}
events:
  - {at: 2ms, crash: B}
  - {at: 10ms, propose: t, to: A}
