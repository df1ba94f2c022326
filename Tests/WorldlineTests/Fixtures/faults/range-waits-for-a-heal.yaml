title: Outage mr
protocol: multi-raft
nodes: 7
seed: 31
duration: 3s
clients:
  - {name: c1, asks: ["x={n}", get x], beside: A, after: 150ms, start: 400ms}
  - {name: c2, asks: [get x, "x={n}"], after: 170ms, start: 420ms}
events:
  - {at: 800ms, partition: [[leader, follower 1], [others]]}
  - {at: 900ms, note: "pager goes off"}
  - {at: 1400ms, crash: leader}
  - {at: 1900ms, heal: all}
  - {at: 2300ms, restart: stopped}
