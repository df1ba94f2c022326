# Fast Paxos (Lamport 2006): every node counts who has accepted what. Ballot 0 is the fast one.
dialect: fast-paxos
title: Fast Paxos
words:
  era: {one: ballot, many: ballots, short: b, prose: word}
messages:
  propose: {deed: "sends its value straight to the acceptors: it needs no leader and no first phase"}
  accepted: {deed: broadcasts the value that it has accepted}
capabilities:
  election: false
  log: false
  witnesses: {counts: accepted}
strip: {question: quorum, nobody: none, asks: quorum}
milestones:
  collision: {word: collision, tells: headline}
  fast: {tells: headline, marked: false}
  picks: {marked: false}
# An acceptor, which is a learner too.
machine:
  tells: progress
  stored: true
  states:
    - {state: free, look: plain}
    - state: promised
      look: trying
      enters: [{event: send, type: [promise, prepare], from: [free, accepted], cause: a classic ballot begins}]
    - state: accepted
      look: probing
      enters:
        - {event: send, type: accepted, from: free, cause: takes the first value}
        - {event: send, type: accepted, from: promised, cause: takes the picked value}
    - state: decided
      look: done
      enters: [{event: decide, heard: decided, cause: is told}, {event: decide, cause: a quorum accepts}]
  ways:
    - {from: free, to: accepted, cause: takes the first value}
    - {from: accepted, to: promised, cause: a classic ballot begins}
    - {from: promised, to: accepted, cause: takes the picked value}
    - {from: accepted, to: decided, cause: a quorum accepts}
stages:
  - {state: idle, enters: [{event: send, type: promise, from: [preparing, proposing]}]}
  - state: accepted
    stored: true
    look: probing
    with: value
    enters: [{event: send, type: accepted, from: [idle, accepted, preparing]}]
  - {state: preparing, look: trying, with: era, enters: [{event: send, type: prepare}]}
  - {state: proposing, look: ruling, with: value, enters: [{event: send, type: accept, from: preparing}]}
  - {state: decided, stored: true, enters: [{event: decide}]}
rules:
  - one decision
  - decisions were asked for
  - no receive before its send
  - every receive has a send
  - no message received by a crashed node
  - no message crosses a cut
  - no violation recorded
principles:
  steps:
    fast: A fast ballot takes at least three quarters of the nodes. A node counts its own acceptance.
    collision: Where values compete, the fast way costs more than it saves.
    picks: Only a value that may have had a fast quorum has to be kept.
  sendings:
    propose: Each acceptor takes the first value that comes.
    accepted: So every node counts for itself, and needs no leader to tell it.
