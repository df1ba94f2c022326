# N = 5, R = W = 3. The two reads are asked of other nodes than the write was.
title: Three of five write, three of five read
summary: a write is on three of five nodes when it is acknowledged, and every read asks three
protocol: quorum-store
nodes: [A, B, C, D, E]
seed: 7
duration: 250ms
settings: {copies: 5, reads: 3, writes: 3}
events:
  - {at: 10ms, propose: "x=1", to: A}
  - {at: 60ms, propose: "get x", to: E}
  - {at: 110ms, propose: "x=2", to: D}
  - {at: 160ms, propose: "get x", to: B}
expect:
  - no violations
