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
  trusts: {word: trusts, tells: headline}
  adapts: adapts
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
