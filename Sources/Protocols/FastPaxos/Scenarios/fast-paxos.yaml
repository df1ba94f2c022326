# Nobody prepares anything: A sends x to all, and all tell all.
title: A fast ballot
summary: one value is decided after two message delays, by three of four
protocol: fast-paxos
nodes: [A, B, C, D]
seed: 7
duration: 45ms
events:
  - {at: 5ms, propose: x, to: A}
expect:
  - decide x on all nodes
