# A voter that has no log yet would be one failure used up. As a learner D catches up without counting.
title: A learner is promoted
summary: D joins as a learner, catches up, and becomes a voter by a change of one server
protocol: raft-service
nodes: [A, B, C, D]
seed: 7
duration: 480ms
settings:
  firstTimeouts: {A: 50ms, B: 400ms, C: 400ms}
  heartbeat: 100ms
  voters: [A, B, C]
  reads: log
events:
  - {at: 120ms, propose: "x=1", to: A}
  - {at: 210ms, propose: learner D, to: A}
  - {at: 390ms, propose: promote D, to: A}
expect:
  - commit "promote D"
  - no violations
