# Epidemic broadcast trees on HyParView (Leitão, Pereira and Rodrigues 2007).
dialect: plumtree
title: Plumtree
capabilities:
  election: false
  log: false
  rumors: {tells: gossip}
strip: none
milestones:
  grafts: {word: grafts, tells: headline}
  announces: {word: announces, tells: headline}
  replaces: {word: takes in, tells: headline}
  drops: {word: drops, tells: headline}
  prunes: prunes
  mended: mended
rules:
  - no receive before its send
  - every receive has a send
  - no message received by a crashed node
  - no message crosses a cut
  - no violation recorded
principles:
  steps:
    prunes: A second copy is taken for a cycle. Pruning such links is meant to leave a tree.
    announces: "Links outside the tree are a reserve: they only say that there is an item."
    grafts: An item that is announced and does not come shows a gap in the tree.
    drops: Neighbours write to each other in every period, so silence is taken for a crash.
    replaces: A node talks to a few neighbours, and keeps others in reserve in its passive view.
