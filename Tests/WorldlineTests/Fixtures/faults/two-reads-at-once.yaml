protocol: quorum-store
nodes: [A, B, C]
duration: 400ms
network: {latency: 5ms}
settings: {reads: 1, writes: 1}
events:
  - {at: 10ms, partition: [[A,B],[C]]}
  - {at: 20ms, propose: "x=1", to: A}
  - {at: 100ms, propose: "get x", to: A}
  - {at: 100ms, propose: "get x", to: C}
