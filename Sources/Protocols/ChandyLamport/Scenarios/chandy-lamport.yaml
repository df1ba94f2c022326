# The nodes record at different instants, and yet no coin is missing: what crosses the cut is recorded by its receiver.
title: A snapshot without stopping
summary: three nodes with 100 coins each go on paying each other while a snapshot is taken
protocol: chandy-lamport
nodes: [A, B, C]
seed: 7
duration: 90ms
network: {latency: 10ms..20ms, order: sent}
settings: {pace: 30ms..50ms}
events:
  - {at: 25ms, propose: snapshot, to: A}
expect:
  - no violations
