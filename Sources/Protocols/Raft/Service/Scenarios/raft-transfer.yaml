# Planned work: nobody has to miss A first.
title: The lead is handed over
summary: the leader tells B to stand at once
protocol: raft-service
nodes: [A, B, C]
seed: 7
duration: 220ms
settings:
  firstTimeouts: {A: 50ms, B: 400ms, C: 400ms}
  heartbeat: 120ms
  reads: log
events:
  - {at: 120ms, propose: transfer B, to: A}
expect:
  - leader is B
  - no violations
