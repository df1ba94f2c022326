# ZooKeeper's sample configuration: tickTime 2 s, two pings a tick, syncLimit 5 ticks; 200 ms to finalize an election. A node reads by
# itself for as long as it holds itself to lead or to follow.
title: "ZooKeeper: the leader is cut off"
summary: the leader of three is cut off, with the timings and reads that ZooKeeper has by default
protocol: zab-ensemble
nodes: [A, B, C]
seed: 7
duration: 30s
network: {latency: 1ms..3ms, order: sent}
settings: {heartbeat: 1s, syncLimit: 10s..10s, finalizeWait: 200ms}
events:
  - {at: 2500ms, propose: "x=1", to: leader}
  - {at: 5s, partition: [[leader], [others]]}
  - {at: 8s, propose: get x, to: leader}
  - {when: a node becomes leader (2nd), after: 1s, propose: "x=2", to: leader}
  - {when: a node becomes leader (2nd), after: 2s, propose: get x, to: C}
  - {at: 25s, heal: all}
expect:
  - commit "x=2" on all nodes
  - no violations
