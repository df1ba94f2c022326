# Consul with its raft_multiplier of 5: timeouts drawn from 5 s to 10 s, ten heartbeats in the shortest, and a leader that steps down
# at most 2.5 s after it last heard a majority. Until then it reads by itself (consistency mode "default"); "consistent" is --set reads=readIndex.
title: "Consul: the leader is cut off"
summary: the leader of three is cut off, with the timings and reads that Consul has by default
protocol: raft-service
nodes: [A, B, C]
seed: 7
duration: 30000ms
network: {latency: 1ms..3ms}
settings:
  firstTimeouts: {A: 100ms}
  heartbeat: 500ms
  electionTimeout: 5s..10s
  preVote: on
  checkQuorum: on
  quorumCheck: 1250ms..1250ms
  reads: lease
  lease: 2500ms
events:
  - {at: 2500ms, propose: "x=1", to: A}
  - {at: 5000ms, partition: [[A], [others]]}
  - {at: 6000ms, propose: get x, to: A}
  - {when: a node becomes leader (2nd), after: 1000ms, propose: "x=2", to: leader}
  - {when: a node becomes leader (2nd), after: 2000ms, propose: get x, to: A}
  - {at: 25000ms, heal: all}
expect:
  - commit "x=2" on all nodes
  - no violations
