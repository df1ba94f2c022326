# D has two fifths of the work and shows its chain when it is as long as that of the others.
title: An attacker catches up
summary: D keeps its blocks back and replaces those of the others when it has as many
protocol: nakamoto
nodes: [A, B, C, D]
seed: 4
duration: 2s
network: {latency: 1ms..2ms}
settings: {attacker: D, share: 40%, confirmations: 2}
figure: chain
expect:
  - no violations
