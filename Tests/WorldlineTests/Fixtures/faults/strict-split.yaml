protocol: quorum-store
nodes: [cass-1, cass-2, cass-3, cass-4, cass-5]
duration: 1500ms
settings: {copies: 5, reads: 3, writes: 3}
events:
  - {at: 300ms, partition: [[cass-1,cass-2],[others]]}
  - {at: 500ms, crash: cass-5}
  - {at: 900ms, heal: all}
  - {at: 1100ms, restart: cass-5}
clients:
  - {name: web, asks: ["x={n}", get x], after: 80ms, beside: cass-1}
  - {name: api, asks: ["x={n}", get x], after: 100ms, beside: cass-4, nodes: [cass-4,cass-5,cass-3]}
