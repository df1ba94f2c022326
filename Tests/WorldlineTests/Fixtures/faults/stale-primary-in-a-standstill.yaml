title: Lecture 9 outage
protocol: pbft
nodes: 7
seed: 5
duration: 4s
network: {latency: 5ms..25ms, loss: 2%}
clients:
  - {name: [c1, c2], asks: ["x={n}", get x], after: 150ms}
events:
  - {at: 700ms, crash: leader}
  - {at: 900ms, note: "pager goes off"}
  - {at: 1400ms, partition: [[leader, follower 1], [others]]}
  - {at: 1600ms, pause: follower 3}
  - {at: 2000ms, restart: stopped}
  - {at: 2500ms, resume: stopped}
  - {at: 3000ms, heal: all}
