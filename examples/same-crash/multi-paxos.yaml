# The four files of this folder differ in their protocol alone. Each has its own standard timeouts.
title: The leader crashes between two writes
protocol: multi-paxos
nodes: [A, B, C]
seed: 7
duration: 1200ms
network: {order: sent}
events:
  - {at: 400ms, propose: "x=1", to: leader}
  - {at: 500ms, crash: leader}
  - {at: 1s, propose: "x=2", to: leader}
