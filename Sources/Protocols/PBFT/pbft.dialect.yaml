# Practical Byzantine Fault Tolerance (Castro and Liskov 1999).
dialect: pbft
title: PBFT
words:
  era: {one: view, many: views, short: v, prose: word}
  lead: {one: is primary, many: are primaries, done: was primary}
roles:
  leader: {one: primary, many: primaries, ribbon: primary}
  follower: {one: backup, many: backups, ribbon: backup}
messages:
  pre-prepare: {deed: gives a command its number and proposes it}
  prepare: {deed: "broadcasts what it was told: a primary may lie"}
  commit: {deed: broadcasts that it is prepared}
capabilities:
  election: false
  log: false
  slots:
    appends: pre-prepare
    acknowledges: commit
    filler: no-op
quorums:
  election: if(flaws=smallQuorum, f + 1, (n + f) / 2 + 1)
  commit: if(flaws=smallQuorum, f + 1, (n + f) / 2 + 1)
faulty: if(faulty=0, (n - 1) / 3, faulty)
strip: {question: "{leader}", nobody: nobody}
milestones:
  asks-in-vain: {word: in vain, tells: headline}
  asks-for-view: {word: times out, tells: remark}
  gives-up: {word: times out, tells: remark}
reasons:
  new-view: a new view begins
# A replica between views (§4.4).
machine:
  tells: progress
  stored: true
  nouns: true
  states:
    - state: backup
      look: plain
      enters:
        - {role: follower, reason: start, cause: starts}
        - {role: follower, reason: new-view, cause: a new view begins}
    - state: changing view
      look: trying
      enters:
        - {event: note, code: asks-for-view, from: changing view, cause: times out again}
        - {event: note, code: gives-up, cause: times out again}
        - {event: note, code: asks-for-view, cause: times out}
        - {event: send, type: view-change, from: backup, cause: joins f + 1 others}
        - {role: follower, reason: gives-up-the-view, from: primary, cause: joins f + 1 others}
    - state: primary
      look: ruling
      enters:
        - {role: leader, reason: start, cause: starts}
        - {role: leader, reason: new-view, cause: a quorum asks for its view}
        - {role: leader, from: [backup, changing view], cause: has forgotten}
  ways:
    - {from: backup, to: changing view, cause: times out}
    - {from: changing view, to: changing view, cause: times out again}
    - {from: changing view, to: primary, cause: a quorum asks for its view}
    - {from: changing view, to: backup, cause: a new view begins}
    - {from: primary, to: changing view, cause: joins f + 1 others}
stages:
  - {state: idle, enters: [{event: commit}, {event: state}, {event: send, type: view-change}]}
  - {state: pre-prepared, look: probing, with: value, enters: [{event: send, type: prepare}]}
  - {state: prepared, look: done, with: value, enters: [{event: send, type: commit}]}
rules:
  - one leader per term
  - terms never decrease
  - commits agree
  - one decision
  - no receive before its send
  - every receive has a send
  - no message received by a crashed node
  - no message crosses a cut
  - linearizable
  - no violation recorded
principles:
  fall: "Backups notice only by a request that is not executed in time."
  victory: The number of a view names its primary; a quorum has to ask for that view.
  equivocation: With {liars}, only one of the two can get a quorum of prepares.
  steps:
    asks-for-view: "A replica need not tell a silent primary from a lying one: it just times out."
    gives-up: Who does not see a view begin in time goes on to the next.
    asks-in-vain: One node alone cannot depose a primary, or a liar could.
  counts:
    prepare: With the primary that is a quorum. With {liars}, no two commands share a number.
    commit: This second round makes the command outlast a change of view.
