# One command: 3 pre-prepares, 9 prepares and 12 commits.
title: One command in PBFT
summary: the primary A proposes x=1, the replicas prepare and commit it, and each of them answers
protocol: pbft
nodes: [A, B, C, D]
seed: 7
duration: 200ms
# Nearly even, so that the three phases follow each other as in the paper.
network: {latency: 9ms..11ms}
events:
  - {at: 10ms, propose: "x=1", to: A}
expect:
  - no violations
