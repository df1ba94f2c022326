# The last node, TM, is the transaction manager. The client asks A; A is prepared and says so, TM asks the others, and the
# last prepared decides. With --set unwilling=C all abort.
title: Two-phase commit
summary: a transaction manager brings three resource managers to commit
protocol: two-phase-commit
nodes: [A, B, C, TM]
seed: 7
duration: 1s
events:
  - {at: 10ms, propose: transfer, to: A}
  - {when: every node decides, after: 10ms, stop: run}
expect:
  - one decided value
  - no violations
