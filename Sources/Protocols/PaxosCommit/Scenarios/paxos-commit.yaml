# A and B are the resource managers, P, Q and R the acceptors. R is not needed as long as nothing fails.
title: Paxos Commit
summary: two resource managers commit by two of three acceptors, in five message delays
protocol: paxos-commit
nodes: [A, B, P, Q, R]
seed: 7
duration: 1s
events:
  - {at: 10ms, propose: transfer, to: A}
  - {when: a node decides (3rd), after: 10ms, stop: run}
expect:
  - decide commit on B
  - one decided value
