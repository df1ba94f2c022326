protocol: swim
nodes: [web-1, web-2, web-3, db-1, db-2, cache]
duration: 3s
events:
  - {at: 300ms, crash: db-1}
  - {at: 500ms, partition: [[web-1, web-2], [others]]}
  - {at: 1500ms, heal: all}
  - {at: 1800ms, restart: db-1}
