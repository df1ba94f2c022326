# Between the votes and the commit everybody is told that all have voted yes.
title: Three-phase commit
summary: a coordinator brings two nodes to commit, in three rounds
protocol: three-phase-commit
nodes: [TM, A, B]
seed: 7
duration: 1s
events:
  - {at: 10ms, propose: transfer, to: TM}
  - {when: every node decides, after: 10ms, stop: run}
expect:
  - one decided value
