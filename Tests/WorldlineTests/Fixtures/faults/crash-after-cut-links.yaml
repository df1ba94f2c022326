title: Partial partition
protocol: zab-ensemble
nodes: [db-fra-1, db-fra-2, db-ams-1, db-ams-2, db-lon-1]
duration: 4s
clients:
  - {name: api, asks: ["x={n}"], after: 200ms, start: 600ms}
events:
  - {at: 1s, partition: [[leader],[follower 1, follower 2]]}
  - {at: 1.5s, crash: db-ams-1}
  - {at: 3s, heal: all}
