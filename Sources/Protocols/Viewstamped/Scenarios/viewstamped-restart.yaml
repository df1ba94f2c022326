# C has no disk. It takes part in nothing until both others have answered, the primary with its log.
title: Recovery without a disk
summary: a backup crashes, forgets everything, and is told its log again
protocol: viewstamped
nodes: [A, B, C]
seed: 7
duration: 145ms
network: {order: sent}
settings: {heartbeat: 120ms}
events:
  - {at: 10ms, propose: "x=1", to: A}
  - {at: 45ms, crash: C}
  - {at: 75ms, restart: C}
expect:
  - commit "x=1" on C
  - no violations
