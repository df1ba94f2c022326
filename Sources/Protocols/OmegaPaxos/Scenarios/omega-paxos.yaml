# The clients and delays of paxos-duelling. B trusts A, and does not outbid it.
title: A failure detector prevents the duel
summary: clients ask A and B, but only A, whom all trust, begins a ballot
protocol: omega-paxos
nodes: [A, B, C]
seed: 7
duration: 1s
network: {latency: 8ms..10ms}
events:
  - {at: 10ms, propose: x, to: A}
  - {at: 23ms, propose: "y", to: B}
  - {when: every node decides, after: 10ms, stop: run}
expect: [no violations, one decided value]
