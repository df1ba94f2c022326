protocol: two-phase-commit
nodes: [A, B, C, TM]
duration: 1500ms
settings: {timeout: 400ms}
network: {rules: ["drop every message from C sent 0ms..100ms"]}
events:
  - {at: 10ms, propose: t, to: A}
  - {at: 200ms, partition: [[C],[others]]}
  - {at: 350ms, heal: all}
