protocol: three-phase-commit
nodes: [TM, A, B, C, D, E, F, G]
duration: 2s
network:
  rules:
    - deliver every ack from F after 300ms
events:
  - {at: 10ms, propose: transfer, to: TM}
  - {when: every node decides, after: 10ms, stop: run}
