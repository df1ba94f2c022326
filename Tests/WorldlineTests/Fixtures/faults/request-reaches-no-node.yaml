protocol: quorum-store
nodes: 6
duration: 1500ms
settings: {antiEntropy: 100ms..200ms, reads: 1, writes: 2}
clients:
  - {name: c1, asks: ["x={n}", get x, "y={n}"], beside: A, after: 80ms, count: 7}
  - {name: c2, asks: [get x, get y], beside: E, after: 110ms, count: 6, start: 50ms}
events:
  - {at: 150ms, pause: B}
  - {at: 300ms, partition: [[A, B, C], [others]]}
  - {at: 500ms, resume: B}
  - {at: 800ms, heal: all}
