# etcd 3.5: --heartbeat-interval 100, --election-timeout 1000 (drawn from once to twice that), --pre-vote, a quorum check every election
# timeout, and linearizable reads by ReadIndex.
title: "etcd: the leader is cut off"
summary: the leader of three is cut off, with the timings and reads that etcd has by default
protocol: raft-service
nodes: [A, B, C]
seed: 7
duration: 6000ms
network: {latency: 1ms..3ms}
settings:
  firstTimeouts: {A: 100ms}
  heartbeat: 100ms
  electionTimeout: 1s..2s
  preVote: on
  checkQuorum: on
  quorumCheck: 1s..1s
  reads: readIndex
events:
  - {at: 500ms, propose: "x=1", to: A}
  - {at: 1000ms, partition: [[A], [others]]}
  - {at: 1200ms, propose: get x, to: A}
  - {when: a node becomes leader (2nd), after: 200ms, propose: "x=2", to: leader}
  - {when: a node becomes leader (2nd), after: 400ms, propose: get x, to: A}
  - {at: 5000ms, heal: all}
expect:
  - commit "x=2" on all nodes
  - no violations
