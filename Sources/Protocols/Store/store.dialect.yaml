# A replicated store whose replicas compare what they hold (Sources/Protocols/Store/README.md).
dialect: store
title: Store
capabilities:
  records: {compares: [tree, digests, keys, want, state, same]}
strip: {question: replicas, nobody: differ, asks: agreement}
# What a replica holds.
machine:
  tells: progress
  when: learning
  stored: true
  states:
    - {state: as at first, look: plain}
    - state: updated
      look: ruling
      enters:
        - {event: learn, from: in conflict, conflict: false, cause: a later write settles it}
        - {event: learn, from: as at first, conflict: false, after: receive, cause: hears a record}
        - {event: learn, from: as at first, conflict: false, cause: takes a write}
    - state: in conflict
      look: probing
      enters:
        - {event: learn, from: in conflict, stays: true}
        - {event: note, from: in conflict, stays: true}
        - {event: learn, conflict: true, cause: hears of concurrent writes}
        - {event: note, conflict: true, cause: keeps concurrent writes}
  ways:
    - {from: as at first, to: updated, cause: hears a record}
    - {from: updated, to: in conflict, cause: keeps concurrent writes}
    - {from: in conflict, to: updated, cause: a later write settles it}
# All but `linearizable`: it promises that replicas converge, and no more.
rules:
  - leaders have all that is committed
  - one decision
  - decisions were asked for
  - no honest node accused
  - evidence was seen
  - no message received by a crashed node
  - no message crosses a cut
  - no violation recorded
  - leaders only append
  - logs match
  - commits agree
  - no receive before its send
  - every receive has a send
  - one leader per term
  - one vote per term
  - terms never decrease
