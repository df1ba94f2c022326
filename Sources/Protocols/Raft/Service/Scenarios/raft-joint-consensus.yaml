# A majority of A, B, C need not meet one of A, D, E. Between the two stands a configuration in which both are needed.
title: Joint consensus
summary: D and E take the place of B and C at once
protocol: raft-service
nodes: [A, B, C, D, E]
seed: 7
duration: 230ms
settings:
  firstTimeouts: {A: 50ms, B: 400ms, C: 400ms}
  heartbeat: 120ms
  voters: [A, B, C]
  reads: log
events:
  - {at: 130ms, propose: voters A D E, to: A}
expect:
  - commit "leave joint"
  - no violations
