# B is cut off while it is uncertain. Each side takes the other for crashed, and does what would then be right.
title: A cut breaks three-phase commit
summary: one side of a cut commits and the other aborts
protocol: three-phase-commit
nodes: [TM, A, B]
seed: 7
duration: 1s
network: {latency: 16ms..20ms}
events:
  - {at: 10ms, propose: transfer, to: TM}
  - {when: 2nd preCommit is sent, after: 1ms, partition: [[TM, A], [others]]}
  - {when: every node decides, after: 20ms, stop: run}
expect:
  - decide commit on A
  - decide abort on B
