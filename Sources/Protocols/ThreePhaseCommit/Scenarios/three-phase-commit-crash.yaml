# Where two-phase-commit-blocked waits, A asks who knows what, and brings it to an end.
title: Three-phase commit does not block
summary: the coordinator crashes after it has sent preCommit, and the others commit without it
protocol: three-phase-commit
nodes: [TM, A, B]
seed: 7
duration: 1s
events:
  - {at: 10ms, propose: transfer, to: TM}
  - {when: 2nd preCommit is sent, after: 1ms, crash: TM}
  - {when: every node decides, after: 10ms, stop: run}
expect:
  - one decided value
