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
