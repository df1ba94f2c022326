protocol: chandy-lamport
nodes: [A, B, C, D, E]
duration: 300ms
network: {latency: 8ms..20ms, order: sent}
events:
  - {at: 25ms, propose: snapshot, to: A}
  - {at: 30ms, crash: D}
