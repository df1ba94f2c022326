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
machine:
  # A node is drawn by what it has done last, whichever item that was about.
  - when: learning
    tells: progress
    stored: true
    states:
      - {state: ignorant, look: plain, enters: [{event: restart, from: [informed, waiting, grafting], cause: restarts}]}
      - state: informed
        look: ruling
        enters:
          - {event: learn, from: informed, stays: true}
          - {event: learn, after: receive, cause: gets an item}
          - {event: learn, cause: has the news}
      - {state: waiting, look: probing, enters: [{event: timer, heard: IHAVE, from: [ignorant, informed], cause: hears of one it lacks}]}
      - {state: grafting, look: trying, enters: [{event: note, code: grafts, cause: times out}]}
    ways:
      - {from: ignorant, to: informed, cause: gets an item}
      - {from: informed, to: waiting, cause: hears of one it lacks}
      - {from: waiting, to: informed, cause: gets an item}
      - {from: waiting, to: grafting, cause: times out}
      - {from: grafting, to: informed, cause: gets an item}
  # Where nothing is broadcast, HyParView is all there is.
  - tells: progress
    stored: true
    states:
      - {state: new, look: plain, enters: [{event: restart, from: [joining, joined, repairing], cause: restarts}]}
      - {state: joining, look: probing, enters: [{event: send, type: JOIN, from: new, cause: asks the first node}]}
      - state: joined
        look: ruling
        enters:
          - {event: receive, type: CONNECT, from: [new, joining], cause: is taken in}
          - {event: send, type: CONNECT, from: [new, joining], cause: takes one in}
          - {event: note, code: replaces, from: repairing, cause: takes one in}
      - {state: repairing, look: trying, enters: [{event: note, code: drops, from: joined, cause: one is silent}]}
    ways:
      - {from: new, to: joining, cause: asks the first node}
      - {from: joining, to: joined, cause: is taken in}
      - {from: joined, to: repairing, cause: one is silent}
      - {from: repairing, to: joined, cause: takes one in}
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
