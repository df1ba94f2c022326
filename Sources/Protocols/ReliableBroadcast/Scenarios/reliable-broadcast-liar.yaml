# A tells B and D one thing and C another. Either all honest nodes deliver the same, or none delivers anything.
title: A sender that says two things
summary: A tells B and D one value and C another; no two honest nodes deliver different values
protocol: reliable-broadcast
nodes: [A, B, C, D]
seed: 7
duration: 200ms
settings: {lies: {A: equivocate}}
events:
  - {at: 10ms, propose: "x=1", to: A}
expect:
  - no violations
