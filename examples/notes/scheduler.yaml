# Five schedulers vote on who gets one free machine. A has it granted to job 1; E, who was cut off and knows nothing of that,
# wants it for job 2, and learns from the voters that it is taken.
title: Two jobs, one machine
summary: two schedulers want one machine for different jobs, and the second finds it taken
protocol: paxos
nodes: [A, B, C, D, E]
seed: 7
duration: 300ms
events:
  - {at: 5ms, partition: [[A, B, C], [D, E]]}
  - {at: 10ms, propose: job 1, to: A}
  - {at: 100ms, heal: all}
  - {at: 105ms, partition: [[A, B], [C, D, E]]}
  - {at: 110ms, propose: job 2, to: E}
settings: {learners: [proposer]}
expect:
  - one decided value
  - no violations
