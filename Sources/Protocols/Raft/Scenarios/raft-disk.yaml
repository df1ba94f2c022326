# Term, vote and entries are on disk before a node answers (Raft, Figure 2).
title: Votes wait for the disk
summary: B and C write their votes to disk before they answer, so that the election takes a write longer
protocol: raft
nodes: [A, B, C]
seed: 7
duration: 2s
machines: {disk: 8ms..12ms}
settings:
  firstTimeouts: {A: 150ms, B: 280ms, C: 290ms}
events:
  - {when: a node becomes leader, after: 35ms, stop: run}
expect:
  - leader is A
  - no violations
