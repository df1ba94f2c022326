# A lock with a lease in a store (Kubernetes' client-go). Nobody votes; eras count how often the lock has changed hands.
dialect: lease-lock
title: Lock with a lease
words:
  era: {one: lease, many: leases, short: "#", prose: word}
  lead: {one: is holder, many: are holders, done: was holder}
roles:
  leader: {one: holder, many: holders, ribbon: holder}
  follower: {ribbon: waiting}
messages:
  record: {sender: store}
capabilities: {election: false, log: false, rumors: false}
strip: {question: "{leader}", nobody: nobody}
milestones:
  expired: {tells: headline, marked: false}
  unchanged: {marked: false}
machine:
  when: states
  states:
    - {state: waiting, look: plain, enters: [{role: follower}]}
    - {state: leading, look: ruling, enters: [{role: leader}]}
  ways:
    - {from: waiting, to: leading, cause: has the lock}
    - {from: leading, to: waiting, cause: could not renew}
rules:
  - one leader per term
  - no receive before its send
  - every receive has a send
  - no message received by a crashed node
  - no message crosses a cut
  - no violation recorded
principles:
  resignation: A holder that cannot renew gives up at a deadline, measured on its own clock.
  steps:
    unchanged: "Nobody compares clocks: each measures the lease on its own."
    expired: The store takes a write only from a node that has seen the latest record.
