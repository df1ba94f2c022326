# While C is down, the others throw away the entries that it will need.
title: A snapshot in chunks
summary: a follower comes back, and the leader sends it a snapshot in the place of entries that are gone
protocol: raft-service
nodes: [A, B, C]
seed: 7
duration: 420ms
settings:
  firstTimeouts: {A: 50ms, B: 400ms, C: 400ms}
  heartbeat: 120ms
  snapshotEvery: 3
  chunk: 2
  reads: log
events:
  - {at: 100ms, crash: C}
  - {at: 120ms, propose: "x=1", to: A}
  - {at: 160ms, propose: "y=2", to: A}
  - {at: 260ms, restart: C}
expect:
  - commit "y=2" on all nodes
  - no violations
