title: Three regions fall apart
protocol: raft
nodes: [us-east-1, us-east-2, us-east-3, us-west-1, us-west-2, us-west-3, eu-west-1, eu-west-2, eu-west-3]
duration: 5s
clients:
  - {name: api, asks: ["x={n}"], after: 300ms, start: 600ms}
events:
  - {at: 1s, partition: [[us-east-1, us-east-2, us-east-3],[us-west-1, us-west-2, us-west-3],[eu-west-1, eu-west-2, eu-west-3]]}
  - {at: 1.5s, crash: us-west-2}
  - {at: 2.5s, heal: all}
  - {at: 2.5s, note: "BGP rolled back"}
  - {at: 4s, restart: stopped}
