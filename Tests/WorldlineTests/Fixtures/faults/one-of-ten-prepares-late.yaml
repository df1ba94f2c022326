protocol: two-phase-commit
nodes: [A, B, C, D, E, F, G, H, I, TM]
duration: 2s
network:
  rules:
    - deliver every prepared from F after 600ms
events:
  - {at: 10ms, propose: transfer, to: A}
  - {when: every node decides, after: 10ms, stop: run}
