protocol: quorum-store
nodes: [cass-1, cass-2, cass-3, cass-4, cass-5, cass-6, cass-7]
seed: 19
duration: 1500ms
clients:
  - {name: web, asks: ["user={n}", get user, "cart={n}", get cart], after: 100ms}
  - {name: app, asks: [get user, "user={n}"], after: 170ms, nodes: [cass-5, cass-6]}
events:
  - {at: 300ms, crash: cass-2}
  - {at: 500ms, partition: [[cass-1, cass-3, cass-4], [others]]}
  - {at: 900ms, heal: all}
  - {at: 1s, restart: cass-2}
