protocol: zab-ensemble
nodes: [oslo, bergen, paris, milan, porto]
duration: 2500ms
clients: [{name: app, asks: ["x={n}"], after: 120ms, start: 300ms}]
events:
  - {at: 500ms, crash: follower 1}
  - {at: 700ms, partition: [[leader], [others]]}
  - {at: 1300ms, restart: stopped}
  - {at: 1700ms, heal: all}
