# TM crashes between the phases. A, B and C are prepared: they may neither commit nor abort, and hold their locks until TM is
# back. It has not decided, and aborts. With --set flaws=decidesAlone the nodes lose patience, which is wrong once TM had
# decided to commit.
title: Two-phase commit blocks
summary: the transaction manager crashes between the phases; everyone waits until it is back, and aborts
protocol: two-phase-commit
nodes: [A, B, C, TM]
seed: 7
duration: 2s
events:
  - {at: 10ms, propose: transfer, to: A}
  - {when: 2nd prepare is sent, after: 4ms, crash: TM}
  - {at: 250ms, restart: TM}
  - {when: every node decides, after: 10ms, stop: run}
expect:
  - one decided value
  - no violations
