protocol: pbft
nodes: [val-1, val-2, val-3, val-4, val-5, val-6, val-7]
duration: 2000ms
settings: {}
events:
  - {at: 300ms, crash: val-1}
  - {at: 350ms, pause: val-2}
  - {at: 1200ms, resume: val-2}
  - {at: 1400ms, restart: val-1}
clients:
  - {name: web, asks: ["x={n}", get x], after: 150ms}
