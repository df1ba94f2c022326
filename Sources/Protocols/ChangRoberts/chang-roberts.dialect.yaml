# The election in a ring (Chang and Roberts 1979). Every node has a number of its own, and the highest wins.
dialect: chang-roberts
title: Chang–Roberts election
words:
  era: {one: number, many: numbers, short: "#", prose: short}
  lead: {one: wins, many: win, done: won}
roles:
  leader: winner
  candidate: candidate
  follower: member
capabilities: {election: false, log: false}
strip: none
reasons:
  starts: starts
  begins: begins
  hears-a-lower-number: hears a lower number
  its-number-comes-back: its number comes back
  hears-of-the-winner: hears of the winner
machine:
  nouns: true
  states:
    - {role: follower, look: plain}
    - {role: candidate, look: trying}
    - {role: leader, look: ruling}
  ways:
    - {from: follower, to: candidate, cause: hears a lower number}
    - {from: candidate, to: follower, cause: hears of the winner}
    - {from: candidate, to: leader, cause: its number comes back}
milestones:
  comes-back: {marked: false}
  replaces: {marked: false}
  passes-on: {marked: false}
rules:
  - no receive before its send
  - every receive has a send
  - no message received by a crashed node
  - no message crosses a cut
  - no violation recorded
principles:
  steps:
    passes-on: "The nodes are a ring: each sends to the next, the last to the first."
    replaces: Only the highest number gets all the way round.
    comes-back: A second lap is to tell all who has won.
