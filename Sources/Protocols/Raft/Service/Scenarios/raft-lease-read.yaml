# Who has answered a heartbeat votes for nobody else for 150 ms, so that A may trust the answers for 100 ms. Compare --set reads=readIndex.
title: A read under a lease
summary: a leader whose heartbeats were answered lately reads without a message
protocol: raft-service
nodes: [A, B, C]
seed: 7
duration: 190ms
settings:
  firstTimeouts: {A: 50ms, B: 400ms, C: 400ms}
  heartbeat: 75ms
  reads: lease
events:
  - {at: 100ms, propose: "x=1", to: A}
  - {at: 175ms, propose: get x, to: A}
expect:
  - no violations
