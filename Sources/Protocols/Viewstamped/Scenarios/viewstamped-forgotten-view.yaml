# The hole that Michael, Ports, Sharma and Szekeres found in 2017. B asks for view 2, crashes and recovers into view 1. C hears it late,
# offers its empty log, and does the same. A and C commit x=1; then the offer arrives, and B begins view 2 without it.
title: A view change that nobody remembers
summary: messages outlive the recovery of their senders, and a committed command is lost
protocol: viewstamped
nodes: [A, B, C]
seed: 7
duration: 700ms
settings: {viewTimeout: 150ms..150ms}
network:
  latency: 2ms
  rules:
    - drop every Commit from A to B sent 0ms..160ms
    - drop every StartViewChange from B to A
    - drop every StartViewChange from C
    - deliver every StartViewChange from B to C after 200ms
    - deliver every DoViewChange from C to B after 100ms
    - drop every Prepare from A to B
    - drop every NewState
    - drop every PrepareOK from B to A
events:
  - {at: 160ms, crash: B}
  - {at: 170ms, restart: B}
  - {at: 360ms, crash: C}
  - {at: 370ms, restart: C}
  - {at: 420ms, propose: "x=1", to: A}
  - {at: 600ms, propose: "x=2", to: B}
expect:
  - commit "x=1" on A
  - commit "x=2" on B
