# One partition of DynamoDB, which is Multi-Paxos with a lease (Elhemali et al., "Amazon DynamoDB", 2022, §3 and §6.2), and no longer the
# Dynamo of 2007: for that see quorum-store. Heartbeats come every 1.5 s (Sorenson, "Amazon DynamoDB Under the Hood", 2018). The length of
# the lease is not published beyond "a couple of seconds": here two heartbeats.
title: "DynamoDB: the leader is cut off"
summary: the leader of three is cut off, with the heartbeats of a partition of DynamoDB
protocol: leased-paxos
nodes: [A, B, C]
seed: 7
duration: 30s
network: {latency: 1ms..3ms}
settings:
  firstTimeouts: {A: 100ms}
  heartbeat: 1500ms
  lease: 3s
  margin: 100ms
  electionTimeout: 3s..4500ms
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
