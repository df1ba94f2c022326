# The store's data types, sent as states or as deltas (Almeida, Shoker and Baquero 2018).
dialect: crdt
base: store
title: CRDTs
capabilities:
  records: {compares: [state, delta, ack]}
settings:
  ship=delta: by deltas
  ship=state: by states
milestones:
  saves: {word: delta, tells: headline}
  repeats: {word: again, tells: headline}
principles:
  steps:
    repeats: A delta can be merged any number of times, so it is safe to send it again.
    saves: A delta has only what the other side has not acknowledged.
