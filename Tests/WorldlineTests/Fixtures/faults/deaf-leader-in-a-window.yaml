protocol: raft
nodes: 5
duration: 4s
settings: {preVote: on, checkQuorum: off}
clients:
  - {name: c1, asks: ["x={n}", get x], after: 100ms, start: 400ms}
events:
  - {at: 500ms, partition: [[others], [leader]], oneWay: true}
  - {at: 1600ms, crash: C}
  - {at: 1700ms, heal: all}
  - {at: 2000ms, restart: stopped}
