# Each prepare is sent 3 ms after the rival's has arrived and travels at most 10 ms; the rival's promises and accepts take
# at least 16 ms together. So it arrives before the accepts, and they are refused. After 75 ms the back-off is drawn, and
# sooner or later one of the two waits long enough for the other's accepts.
title: Duelling proposers
summary: A and B outbid each other ballot after ballot, until a back-off drawn at random lets one decide
protocol: paxos
nodes: [A, B, C]
seed: 7
duration: 3s
network: {latency: 8ms..10ms}
settings:
  backoff: 3ms..60ms
  fixedBackoffUntil: 75ms
events:
  - {at: 10ms, propose: x, to: A}
  - {at: 23ms, propose: "y", to: B}
  - {when: every node decides, after: 10ms, stop: run}
expect:
  - no violations
  - one decided value
