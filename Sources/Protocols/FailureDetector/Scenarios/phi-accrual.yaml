# B's link is steady and C's is not. Each learns how long is too long on its own, so that B notices the crash sooner. Try --set phi=1.
title: The φ accrual detector
summary: two nodes watch the heartbeats of a third over links of different quality, until it crashes
protocol: failure-detector
nodes: [A, B, C]
seed: 7
duration: 1100ms
network:
  latency: 9ms..11ms
  links: [{from: A, to: C, latency: 5ms..45ms}]
settings: {phi: 8}
events:
  - {at: 820ms, crash: A}
expect:
  - A is detected within 1100ms
