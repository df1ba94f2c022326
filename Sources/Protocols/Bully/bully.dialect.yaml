# The bully election (Garcia-Molina 1982). There are no terms: whoever is up and highest coordinates.
dialect: bully
title: Bully election
words:
  lead: {one: coordinates, many: coordinate, done: coordinated}
roles:
  leader: coordinator
  candidate: candidate
  follower: follower
capabilities: {election: false, log: false}
strip: {question: "{leader}", nobody: nobody}
reasons:
  starts: starts
  timeout: misses the coordinator
  nobody-higher-answers: hears nobody higher
  highest-of-all: is the highest of all
  asked: is asked by a lower node
  answered: hears a higher node
  coordinated: follows the coordinator
  lower-coordinator: hears a lower coordinator
machine:
  nouns: true
  states:
    - {role: follower, look: plain}
    - {role: candidate, look: trying}
    - {role: leader, look: ruling}
  ways:
    - {from: follower, to: candidate, cause: misses the coordinator}
    - {from: candidate, to: follower, cause: hears a higher node}
    - {from: candidate, to: leader, cause: hears nobody higher}
    - {from: leader, to: follower, cause: follows the coordinator}
milestones:
  takes-over: {marked: false}
  calls: {marked: false}
rules:
  - no receive before its send
  - every receive has a send
  - no message received by a crashed node
  - no message crosses a cut
  - no violation recorded
principles:
  fall: "The others are not told: they only miss its heartbeats."
  steps:
    calls: Whoever is higher answers, and takes the election over.
    takes-over: Silence is taken for a crash; no majority is asked.
