protocol: quorum-store
nodes: [cass-1, cass-2, cass-3, cass-4, cass-5, cass-6, cass-7]
duration: 1500ms
clients:
  - {name: web, asks: ["user={n}"], after: 300ms, nodes: [cass-5]}
events:
  - {at: 200ms, partition: [[cass-1, cass-2, cass-4], [others]]}
