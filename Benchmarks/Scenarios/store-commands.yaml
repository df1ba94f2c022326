# 12,800 writes to one key, a thousand a second.
protocol: store
nodes: 5
duration: 15s
network: {latency: 1ms..2ms}
clients:
  - {name: c1, asks: ["x={n}"], every: 1ms, start: 1s, count: 12800}
expect:
  - no violations
