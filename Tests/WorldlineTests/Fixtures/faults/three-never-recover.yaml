title: Rack loss during patching
protocol: viewstamped
nodes: [db-fra-1, db-fra-2, db-ams-1, db-ams-2, db-lon-1]
duration: 5s
clients:
  - {name: api, asks: ["x={n}"], after: 200ms, start: 600ms}
events:
  - {at: 1s, crash: follower 1}
  - {at: 1.3s, crash: follower 1}
  - {at: 1.6s, crash: follower 1}
  - {at: 2s, note: "pager goes off"}
  - {at: 3.5s, restart: stopped}
