# D only stands still for a while. It hears what is held against it, and raises its incarnation: that is newer than any suspicion.
title: A suspicion is refuted
summary: a member that was paused is suspected, and refutes it in time
protocol: swim
nodes: [A, B, C, D]
seed: 7
duration: 1500ms
settings: {syncEvery: 30}
events:
  - {at: 100ms, pause: D}
  - {when: a node suspects a node, after: 10ms, resume: D}
  - {when: a node suspects a node, after: 400ms, stop: run}
expect:
  - no violations
