# One range of CockroachDB with leader leases: support is asked for every second and lasts 3 s; when it has ended a node stands within 2 s,
# after a pre-vote. The support that stores give each other is played by Raft's own heartbeats here. For many ranges see ranges-crash.
title: "CockroachDB: the leader is cut off"
summary: the leader of three is cut off, with the timings and reads that a range of CockroachDB has by default
protocol: raft-service
nodes: [A, B, C]
seed: 7
duration: 30s
network: {latency: 1ms..3ms}
settings:
  firstTimeouts: {A: 100ms}
  heartbeat: 1s
  electionTimeout: 3s..5s
  preVote: on
  checkQuorum: on
  quorumCheck: 2s..2s
  reads: lease
  lease: 2900ms
events:
  - {at: 2500ms, propose: "x=1", to: A}
  - {at: 5s, partition: [[A], [others]]}
  - {at: 6s, propose: get x, to: A}
  - {when: a node becomes leader (2nd), after: 1s, propose: "x=2", to: leader}
  - {when: a node becomes leader (2nd), after: 2s, propose: get x, to: A}
  - {at: 25s, heal: all}
expect:
  - commit "x=2" on all nodes
  - no violations
