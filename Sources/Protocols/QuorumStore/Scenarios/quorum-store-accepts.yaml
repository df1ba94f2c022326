# The same cut with stand-ins: both sides take writes, and a later read names both.
title: Available, and not consistent
summary: both sides of a cut go on, so that one read is stale and a later one finds two values
protocol: quorum-store
nodes: [A, B, C, D, E]
seed: 7
duration: 480ms
settings: {sloppy: on}
events:
  - {at: 10ms, propose: "x=1", to: D}
  - {at: 60ms, partition: [[A, C], [others]]}
  - {at: 80ms, propose: "get x", to: A}
  - {at: 180ms, propose: "x=2", to: A}
  - {at: 200ms, propose: "x=3", to: D}
  - {at: 290ms, heal: all}
  - {at: 420ms, propose: "get x", to: D}
expect:
  - no violations
