# A's clock is fast and B's is slow, both within ε. A stamps x=1 with a time that B will not reach for a while, and acknowledges at once.
# Without the flaw B's read comes after that time.
title: Without commit wait
summary: a write is acknowledged before its timestamp is past, and a read that begins afterwards misses it
protocol: spanner
nodes: [A, B]
seed: 7
duration: 26ms
network: {latency: 3ms..4ms}
settings: {flaws: [skipsCommitWait]}
events:
  - {at: 0ms, clockStep: 6ms, of: A}
  - {at: 0ms, clockStep: -6ms, of: B}
  - {at: 10ms, propose: "x=1", to: A}
  - {when: A answers, after: 6ms, propose: get x, to: B}
expect:
  - messages at most 2
