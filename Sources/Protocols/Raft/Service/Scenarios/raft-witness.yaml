# Two copies and a witness bear one failure, but not any after any other: A commits x=1 with W while B is away. W knows that B lacks it,
# and cannot give it. Only when A is back is there a leader again.
title: What a witness cannot do
summary: an entry is committed on the leader and the witness; without the leader, the other copy cannot be elected
protocol: raft-service
nodes: [A, W, B]
seed: 7
duration: 1500ms
settings:
  firstTimeouts: {A: 50ms, B: 400ms}
  heartbeat: 100ms
  witnesses: [W]
  reads: log
events:
  - {at: 130ms, crash: B}
  - {at: 180ms, propose: "x=1", to: A}
  - {at: 260ms, crash: A}
  - {at: 300ms, restart: B}
  - {at: 1s, restart: A}
expect:
  - no leader during 300ms..1s
  - no violations
