# E is the highest and coordinates. While it is down, D takes over; when it is back, it takes over again, wanted or not.
title: The bully returns
summary: the highest of five nodes coordinates, crashes, is replaced by the next one, and takes over again when it is back
protocol: bully
nodes: [A, B, C, D, E]
seed: 7
duration: 1s
events:
  - {at: 120ms, crash: leader}
  - {at: 600ms, restart: stopped}
  - {at: 720ms, stop: run}
expect:
  - leader is D at 590ms
  - leader is E
  - no violations
