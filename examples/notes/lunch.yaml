# Five people and a chat. Three sit in a meeting and miss Ana's first question; two of five are no majority, so she waits her
# five minutes and asks again.
title: Where to have lunch
summary: Ana proposes pizza while three of five are in a meeting, waits five minutes and asks again
protocol: paxos
nodes: [Ana, Ben, Chen, Dara, Eli]
seed: 7
duration: 20min
network: {latency: 15s..40s}
settings: {timeout: 5min}
events:
  - {at: 10s, partition: [[Ana, Ben], [Chen, Dara, Eli]]}
  - {at: 20s, propose: pizza, to: Ana}
  - {at: 4min, heal: all}
  - {at: 320s, note: "her five minutes are up", of: Ana}
  - {when: a node decides (5th), after: 20s, stop: run}
expect:
  - one decided value
  - no violations
