protocol: caspaxos
nodes: 5
duration: 1200ms
clients:
  - {name: c1, asks: ["x={n}", get x], beside: A, nodes: [A], after: 60ms, count: 6}
  - {name: c2, asks: ["x={n}", get x], beside: D, nodes: [D,E], after: 90ms, count: 6, start: 20ms}
events:
  - {at: 200ms, partition: [[A,B], [others]]}
  - {at: 350ms, crash: C}
  - {at: 600ms, heal: all}
  - {at: 800ms, restart: C}
