protocol: quorum-store
nodes: 6
duration: 2s
settings: {sloppy: on}
clients:
  - {name: c1, asks: ["x={n}", get x], beside: A, after: 150ms, start: 250ms}
  - {name: c2, asks: ["x={n}", get x], beside: F, after: 170ms, start: 300ms}
events:
  - {at: 500ms, partition: [[A,B,C],[others]]}
  - {at: 600ms, pause: E}
  - {at: 900ms, crash: B}
  - {at: 1100ms, resume: E}
  - {at: 1600ms, heal: all}
