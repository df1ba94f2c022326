protocol: pbft
nodes: [val-1, val-2, val-3, val-4, val-5, val-6, val-7]
duration: 1600ms
settings: {lies: {val-1: equivocate}}
events:
  - {at: 100ms, crash: val-5}
  - {at: 600ms, partition: [[val-6,val-7],[others]]}
  - {at: 1100ms, heal: all}
clients:
  - {name: web, asks: ["x={n}", get x], after: 150ms}
