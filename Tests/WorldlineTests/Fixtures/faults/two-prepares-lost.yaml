protocol: two-phase-commit
nodes: [n1, n2, n3, n4, n5, n6, n7, n8]
seed: 538
duration: 300ms
events:
  - {at: 11ms, crash: n6}
  - {at: 24ms, propose: x=1, to: n7}
  - {at: 40ms, crash: n5}
  - {at: 100ms, restart: n5}
  - {at: 100ms, restart: n6}
