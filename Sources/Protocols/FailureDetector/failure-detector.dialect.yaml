# Heartbeats, and who misses them (Hayashibara et al. 2004). A suspicion is no accusation.
dialect: failure-detector
title: Failure detector
capabilities: {election: false, log: false}
settings:
  detector=timeout: a fixed timeout
  detector=normal: φ accrual
  detector=exponential: φ accrual with exponential intervals
strip: none
milestones:
  trusts: {word: trusts, tells: headline, ends-suspicion: true}
  adapts: adapts
# Those who watch; the one that is watched only beats.
machine:
  tells: progress
  states:
    - state: trusting
      look: plain
      enters: [{event: timer, from: none, cause: starts}, {event: note, code: trusts, cause: a heartbeat comes}]
    - {state: suspecting, look: probing, enters: [{event: detect, cause: silence for too long}]}
    - {state: beating, look: ruling, enters: [{event: send, from: none, cause: starts}]}
  ways:
    - {from: trusting, to: suspecting, cause: silence for too long}
    - {from: suspecting, to: trusting, cause: a heartbeat comes}
rules:
  - no receive before its send
  - every receive has a send
  - no message received by a crashed node
  - no message crosses a cut
  - no violation recorded
principles:
  accusation: "Silence proves nothing: a slow node looks like a dead one."
  steps:
    adapts: The intervals so far tell it when a silence is unusually long.
