# Clients on the network: what they ask and what they hear needs time, and stops at the cut.
title: A client beside the cut-off leader
summary: the leader is cut off with one client, whose write nobody can confirm, while two others go on
protocol: raft
nodes: [A, B, C, D, E]
seed: 7
duration: 2s
settings:
  firstTimeouts: {A: 100ms}
clients:
  - {name: c1, asks: ["x={n}", get x], beside: A, after: 60ms, start: 400ms}
  - {name: [c2, c3], asks: [get x, "x={n}"], after: 80ms, start: 420ms}
events:
  - {at: 800ms, partition: [[leader], [others]]}
  - {at: 1500ms, heal: all}
figure: operations
expect:
  - no violations
  - one leader per term
