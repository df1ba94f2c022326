# The crash of two-phase-commit-blocked. Q knows that both are prepared, and R makes a majority with it.
title: Paxos Commit does not block
summary: the leader crashes between the phases, and another acceptor brings the transaction to commit
protocol: paxos-commit
nodes: [A, B, P, Q, R]
seed: 7
duration: 1s
events:
  - {at: 10ms, propose: transfer, to: A}
  - {when: prepare is sent, after: 4ms, crash: P}
  - {when: a node decides (3rd), after: 10ms, stop: run}
expect:
  - decide commit on B
  - one decided value
