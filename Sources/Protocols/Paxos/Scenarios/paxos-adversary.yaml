# Fischer, Lynch and Paterson 1985: a network that only chooses the order keeps a deterministic protocol from deciding. Every accept arrives, but
# after the next prepare. From 2 s on the network does nothing, and two rounds are enough.
title: An adversary that only delays
summary: every message is delivered, but each accept after the next prepare, so that nothing is decided until the adversary stops
protocol: paxos
nodes: [A, B, C]
seed: 7
duration: 3s
network:
  rules: [hold every accept sent 0ms..2s until the next prepare]
settings: {backoff: 30ms}
events:
  - {at: 10ms, propose: "x=1", to: A}
expect:
  - decide "x=1" on all nodes within 3s
  - no violations
