# Bracha's reliable broadcast (1987): nobody leads; each node counts what the others say.
dialect: reliable-broadcast
title: Reliable broadcast
words:
  decide: {one: delivers, many: deliver, done: delivered}
messages:
  initial: {sender: sender, deed: sends its value to all}
  echo: {deed: echoes to all what the sender has told it}
  ready: {deed: broadcasts that it is ready}
capabilities:
  election: false
  log: false
  witnesses: {counts: ready}
quorums: {commit: 2f + 1}
faulty: if(faulty=0, (n - 1) / 3, faulty)
strip: {question: quorum, nobody: none, asks: quorum}
milestones:
  split: {marked: false}
stages:
  - {state: idle}
  - {state: echoed, stored: true, look: probing, with: value, enters: [{event: send, type: echo, from: idle}]}
  - {state: ready, stored: true, look: done, with: value, enters: [{event: send, type: ready, from: [idle, echoed]}]}
  - {state: delivered, stored: true, enters: [{event: decide}]}
rules:
  - one decision
  - decisions were asked for
  - no receive before its send
  - every receive has a send
  - no message received by a crashed node
  - no message crosses a cut
  - no violation recorded
machine:
  tells: progress
  stored: true
  states:
    - {state: waiting, look: plain}
    - state: echoed
      look: probing
      enters: [{event: send, type: echo, from: waiting, cause: hears the sender}]
    - state: ready
      look: trying
      enters:
        - {event: send, type: ready, from: [waiting, echoed], heard: ready, cause: others are ready}
        - {event: send, type: ready, from: [waiting, echoed], cause: enough echoes}
    - state: delivered
      look: done
      enters: [{event: decide, cause: enough are ready}]
  ways:
    - {from: waiting, to: echoed, cause: hears the sender}
    - {from: echoed, to: ready, cause: enough echoes}
    - {from: waiting, to: ready, cause: others are ready}
    - {from: ready, to: delivered, cause: enough are ready}
principles:
  equivocation: An honest node echoes only the first value that it is told.
  steps:
    split: "If the sender lies, nothing need be delivered: honest nodes only have to agree."
  counts:
    echo: With {liars}, no second value can get as many echoes.
    ready: With {liars}, most of these are honest, and make all others ready too.
