protocol: two-phase-commit
nodes: 6
seed: 2
duration: 1500ms
network: {loss: 15%}
events:
 - {at: 10ms, propose: t1, to: A}
 - {at: 300ms, propose: t2, to: A}
 - {at: 600ms, crash: B}
 - {at: 610ms, propose: t3, to: A}
