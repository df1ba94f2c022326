# Two take x and two take y. A classic ballot has to follow, so that it takes longer than classic Paxos would have.
title: A collision
summary: two values share the acceptors in the fast ballot, and a classic one decides
protocol: fast-paxos
nodes: [A, B, C, D]
seed: 7
duration: 300ms
network:
  rules: [deliver every propose from A to C after 18ms, deliver every propose from D to B after 18ms]
events:
  - {at: 5ms, propose: x, to: A}
  - {at: 5ms, propose: y, to: D}
  - {when: every node decides, after: 4ms, stop: run}
expect:
  - one decided value
