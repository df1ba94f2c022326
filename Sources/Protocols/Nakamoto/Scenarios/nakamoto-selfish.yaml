# Eyal and Sirer 2014: with more than a third of the work it pays to show blocks only when they make those of the others worthless.
title: A selfish miner
summary: D shows its blocks only when the others have found theirs, which are then lost
protocol: nakamoto
nodes: [A, B, C, D]
seed: 7
duration: 2s
network: {latency: 1ms..2ms}
settings: {attacker: D, attack: selfish, share: 40%}
figure: chain
expect:
  - no violations
