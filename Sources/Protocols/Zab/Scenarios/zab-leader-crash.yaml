# C's proposal reaches A alone. A has the longer history, wins the election against the higher B, and brings x=1 to an end.
title: Zab after the leader's crash
summary: the leader crashes in the middle of a write, and the node with the longest history takes over
protocol: zab-ensemble
nodes: [A, B, C]
seed: 7
duration: 3s
network: {order: sent, rules: [drop the first PROPOSAL to B]}
settings: {heartbeat: 120ms}
events:
  - {at: 125ms, propose: "x=1", to: leader}
  - {at: 126ms, crash: leader}
  - {when: a node becomes leader (2nd), after: 200ms, stop: run}
expect:
  - commit "x=1" on a majority
  - no violations
