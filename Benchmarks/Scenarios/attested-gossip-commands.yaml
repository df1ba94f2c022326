# 12,800 statements. Without signatures, which would be nearly all of the time, and without exchanges: each says all that its sender
# knows, so that the timeline itself would grow with the square.
protocol: attested-gossip
nodes: 5
duration: 130s
network: {latency: 1ms..2ms}
settings: {signatures: "off", exchange: 600s}
clients:
  - {name: c1, asks: ["x={n}"], every: 10ms, start: 1s, count: 12800}
expect:
  - no violations
