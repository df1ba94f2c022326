# One proposer, nobody in its way: one round of each kind of message.
title: One proposer decides
summary: A prepares a ballot, a majority promises, a majority accepts, and every node learns the value
protocol: paxos
nodes: [A, B, C]
seed: 7
duration: 1s
events:
  - {at: 10ms, propose: x, to: A}
  - {when: every node decides, after: 10ms, stop: run}
expect:
  - no violations
  - one decided value
  - decide x within 500ms
