# 12,800 commands, a thousand a second; every other one reads.
protocol: multi-paxos
nodes: 5
duration: 15s
network: {latency: 1ms..2ms}
clients:
  - {name: c1, asks: ["x={n}", get x], every: 1ms, start: 1s, count: 12800}
expect:
  - no violations
