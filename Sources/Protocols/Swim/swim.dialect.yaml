# SWIM (Das, Gupta and Motivala 2002). A suspicion is no accusation: members that run are suspected, and refute it.
dialect: swim
title: SWIM
messages:
  ping-req: {deed: "asks others to ping for it: its own ping has no answer"}
capabilities: {election: false, log: false, rumors: false}
strip: none
milestones:
  declares-dead: {word: declares dead, tells: headline}
  refutes: {word: refutes, tells: headline}
  hears-dead: hears of a death
  hears-alive: hears of a return
rules:
  - no receive before its send
  - every receive has a send
  - no message received by a crashed node
  - no message crosses a cut
  - no violation recorded
