# C removes the milk that it has seen while A adds milk again: the addition wins. Both increments count. x keeps both
# values; with --set conflicts=lastWriterWins it keeps the later one. --set ship=state goes through the same states.
title: Three data types across a cut
summary: "{A, B} | {C}: a counter, a set and a register are written on both sides, and merge"
protocol: crdt
nodes: [A, B, C]
seed: 7
duration: 2s
settings: {ship: delta}
events:
  - {at: 20ms, propose: add cart milk, to: A}
  - {at: 30ms, propose: add cart eggs, to: B}
  - {at: 450ms, partition: [[others], [C]]}
  - {at: 500ms, propose: remove cart milk, to: C}
  - {at: 520ms, propose: add cart milk, to: A}
  - {at: 650ms, propose: likes+=2, to: B}
  - {at: 900ms, propose: likes+=3, to: C}
  - {at: 1000ms, propose: x=1, to: A}
  - {at: 1200ms, propose: x=2, to: C}
  - {at: 1400ms, heal: all}
expect:
  - converged within 2s
  - no violations
figure: convergence
