# n = 4, m = 1: the traitor C tells D the truth and B the opposite; both still hear two words against one.
title: Four generals, one traitor
summary: A orders the attack, and B and D obey though C tells them different things
protocol: byzantine-generals
nodes: [A, B, C, D]
seed: 7
duration: 100ms
settings: {traitors: 1, lies: {C: equivocate}}
expect:
  - no violations
