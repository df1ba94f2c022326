# 12,800 commands, a thousand a second.
protocol: raft
nodes: 5
duration: 15s
network: {latency: 1ms..2ms}
clients:
  - {name: c1, asks: ["x={n}"], every: 1ms, start: 1s, count: 12800}
expect:
  - no violations
