# Whoever pings D first asks the others to try, suspects it at the end of its period, and tells them on its next messages.
title: SWIM finds a crash
summary: one of four members crashes, is suspected, and is declared dead
protocol: swim
nodes: [A, B, C, D]
seed: 7
duration: 1500ms
settings: {suspicion: 240ms, syncEvery: 30}
events:
  - {at: 100ms, crash: D}
  - {when: a node suspects a node, after: 400ms, stop: run}
expect:
  - no violations
