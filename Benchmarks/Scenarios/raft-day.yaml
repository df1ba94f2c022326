# A day of a cluster of real size: heartbeats every 100 ms, for one hour a thousand requests a second, and a leader that crashes in the night.
protocol: raft
nodes: 5
duration: 86400s
network: {latency: 500us..2ms}
settings: {heartbeat: 100ms, electionTimeout: 1s..2s}
clients:
  - {name: [c1, c2, c3, c4], asks: ["x={n}"], every: exponential 4ms, start: 36000s, count: 900000}
events:
  - {at: 10800s, crash: leader}
  - {at: 10830s, restart: stopped}
expect:
  - no violations
