protocol: quorum-store
nodes: [A, B, C, D, E]
seed: 3
duration: 1500ms
settings: {sloppy: on}
clients:
  - {name: alice, asks: ["x={n}", get x], beside: A, after: 100ms}
  - {name: bob, asks: [get x, "y={n}", get y], beside: D, nodes: [D, E], after: 120ms}
events:
  - {at: 300ms, partition: [[A, C], [others]]}
  - {at: 500ms, crash: B}
  - {at: 900ms, heal: all}
  - {at: 1100ms, restart: B}
