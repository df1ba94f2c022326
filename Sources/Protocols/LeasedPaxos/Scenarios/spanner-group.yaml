# One Paxos group of Spanner: leases of 10 s, kept apart by twice TrueTime's ε of 7 ms (Corbett et al. 2012, §4.1.1). How often a lease is
# renewed, and how soon after its end a node stands, is not published: here every 2 s, and within a second.
title: "Spanner: the leader is cut off"
summary: the leader of three is cut off, with the leases of a group of Spanner
protocol: leased-paxos
nodes: [A, B, C]
seed: 7
duration: 30s
network: {latency: 1ms..3ms}
settings:
  firstTimeouts: {A: 100ms}
  heartbeat: 2s
  lease: 10s
  margin: 14ms
  electionTimeout: 3s..4s
events:
  - {at: 2500ms, propose: "x=1", to: A}
  - {at: 5s, partition: [[A], [others]]}
  - {at: 6s, propose: get x, to: A}
  - {at: 22s, propose: "x=2", to: leader}
  - {at: 23s, propose: get x, to: A}
  - {at: 25s, heal: all}
expect:
  - commit "x=2" on all nodes
  - no violations
