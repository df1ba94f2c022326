protocol: pbft
nodes: [oslo, bergen, paris, milan, porto]
duration: 2s
clients: [{name: app, asks: ["x={n}"], after: 150ms}]
events:
  - {at: 300ms, crash: porto}
  - {at: 400ms, partition: [[oslo], [others]]}
  - {at: 900ms, restart: porto}
  - {at: 1400ms, heal: all}
