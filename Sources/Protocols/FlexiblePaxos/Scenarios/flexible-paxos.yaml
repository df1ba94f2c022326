# Four promise and two accept: any four of five have one of any two among them, and so E hears of x.
title: Quorums that need only cross
summary: a value is chosen by two of five, and the next proposer finds it among four
protocol: flexible-paxos
nodes: [A, B, C, D, E]
seed: 7
duration: 300ms
network:
  rules: [drop every accept from A to C, drop every accept from A to D, drop every accept from A to E, drop every decided from A]
events:
  - {at: 10ms, propose: x, to: A}
  - {at: 100ms, crash: A}
  - {at: 110ms, propose: y, to: E}
figure: quorums
expect:
  - one decided value
  - no violations
