# A torn write was promised to nobody and can be dropped. A corrupt one was, so that its node must not start without it.
title: A torn write, a full disk and a corrupt one
summary: B crashes in the middle of a write, C at a full disk, and C does not start again since a write is corrupt
protocol: raft
nodes: [A, B, C]
seed: 7
duration: 1100ms
machines: {disk: 20ms}
settings:
  firstTimeouts: {A: 150ms, B: 280ms, C: 290ms}
events:
  - {at: 300ms, propose: "x=1", to: A}
  - {when: A is asked, after: 20ms, crash: B}
  - {at: 450ms, restart: B}
  - {at: 600ms, disk: full, of: C}
  - {at: 700ms, propose: "x=2", to: A}
  - {at: 850ms, disk: corrupt, of: C}
  - {at: 950ms, restart: C}
expect:
  - commit x=2 on a majority
  - no violations
