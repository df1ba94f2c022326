protocol: total-order
nodes: [A, B, C, D, E]
duration: 300ms
network: {latency: 8ms..20ms, order: sent}
events:
  - {at: 5ms, propose: "x=1", to: A}
  - {at: 90ms, crash: D}
  - {at: 100ms, propose: "x=2", to: B}
