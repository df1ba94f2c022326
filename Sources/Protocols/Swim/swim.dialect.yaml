# SWIM (Das, Gupta and Motivala 2002). A suspicion is no accusation: members that run are suspected, and refute it.
dialect: swim
title: SWIM
messages:
  ping-req: {deed: "asks others to ping for it: its own ping has no answer"}
capabilities: {election: false, log: false, rumors: false}
strip: none
milestones:
  declares-dead: {word: declares dead, tells: headline, declares-down: true}
  refutes: {word: refutes, tells: headline}
  hears-dead: hears of a death
  hears-alive: hears of a return
  hears-suspected: {tells: never, marked: false}
  hears-cleared: {tells: never, marked: false}
# What a member makes of another one (§4.2).
machine:
  tells: progress
  each: peer
  stored: true
  states:
    - state: trusting
      look: plain
      enters:
        - {event: note, code: hears-cleared, cause: hears a refutation}
        - {event: note, code: hears-alive, cause: hears of a return}
        - {event: restart, cause: restarts}
    - state: suspecting
      look: probing
      enters:
        - {event: detect, cause: no answer to its probe}
        - {event: note, code: hears-suspected, cause: hears of a suspicion}
    - state: excluding
      look: failed
      enters:
        - {event: note, code: declares-dead, cause: no refutation in time}
        - {event: note, code: hears-dead, cause: hears of a death}
  ways:
    - {from: trusting, to: suspecting, cause: no answer to its probe}
    - {from: suspecting, to: trusting, cause: hears a refutation}
    - {from: suspecting, to: excluding, cause: no refutation in time}
    - {from: excluding, to: trusting, cause: hears of a return}
# The same along a lane: the worst that a member makes of any other.
stages:
  - {state: trusts, enters: [{event: note, code: [hears-cleared, hears-alive]}, {event: restart}]}
  - {state: suspects, look: trying, with: peer, enters: [{event: detect}, {event: note, code: hears-suspected}]}
  - {state: holds … dead, look: ruling, with: peer, enters: [{event: note, code: [declares-dead, hears-dead]}]}
rules:
  - no receive before its send
  - every receive has a send
  - no message received by a crashed node
  - no message crosses a cut
  - no violation recorded
principles:
  crash: "Nobody is told: in each period, every node pings one other."
  accusation: "A suspicion is no verdict yet: it spreads, and can be refuted."
  steps:
    hears-dead: "News needs no messages of its own: it rides on those that are sent anyway."
    refutes: Only a node itself raises its incarnation, and the higher one wins.
  sendings:
    ping-req: This way, one bad link does not make a node look dead.
