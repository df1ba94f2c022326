# Gossip of signed values among nodes of which some lie: whoever is detected is convicted by what it signed.
dialect: attested-gossip
title: Attested gossip
words:
  suspect: {one: convicts, many: convict, done: convicted}
strip: none
capabilities:
  accusation: true
# What a node makes of what it hears.
machine:
  tells: progress
  when: learning
  stored: true
  states:
    - {state: trusting, look: plain}
    - state: warned
      look: probing
      enters:
        - {event: note, from: convinced, stays: true}
        - {event: note, from: warned, stays: true}
        - {event: note, cause: a check fails}
    - state: convinced
      look: failed
      enters:
        - {event: detect, from: convinced, stays: true}
        - {event: detect, cause: holds a proof}
  ways:
    - {from: trusting, to: warned, cause: a check fails}
    - {from: warned, to: convinced, cause: holds a proof}
    - {from: trusting, to: convinced, cause: holds a proof}
stages:
  - {state: idle, enters: [{event: detect}, {event: note, code: contradiction}]}
  - {state: told, look: probing, with: value, enters: [{event: receive, type: say}]}
# Not `linearizable`: a node answers from what it has heard.
rules:
  - no receive before its send
  - every receive has a send
  - no message received by a crashed node
  - no message crosses a cut
  - no violation recorded
  - no honest node accused
  - evidence was seen
principles:
  equivocation: Two tales come to light only if nodes compare what they were told.
  accusation: A conviction rests on evidence, not on a vote.
  doubt: Without signatures, the echo may be the lie.
