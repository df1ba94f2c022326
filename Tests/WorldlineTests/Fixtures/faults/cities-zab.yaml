title: Lecture 7
protocol: zab-ensemble
nodes: [oslo, paris, tokyo, lima, cairo, sydney, denver]
duration: 2s
clients:
  - {name: web, asks: ["x={n}", get x], beside: paris, after: 200ms}
  - {name: batch, asks: ["x={n}", get x], after: 250ms}
network: {order: sent}
events:
  - {at: 400ms, crash: oslo}
  - {at: 700ms, partition: [[paris, tokyo], [others]]}
  - {at: 1000ms, restart: oslo}
  - {at: 1400ms, heal: all}
  - {at: 900ms, note: pager fires}
