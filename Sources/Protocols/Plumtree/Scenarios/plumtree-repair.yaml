# One branch of the tree loses m2. Those behind it are told of it by others, wait a little, and graft.
title: The tree is mended
summary: an item is lost on a link of the tree, and is fetched over one that had been pruned
protocol: plumtree
nodes: [A, B, C, D, E]
seed: 7
duration: 2600ms
network:
  rules: [drop the first gossip from A sent 2200ms..2600ms]
settings: {period: 400ms}
events:
  - {at: 2s, propose: m1, to: C}
  - {at: 2300ms, propose: m2, to: A}
expect:
  - everyone knows within 2600ms
