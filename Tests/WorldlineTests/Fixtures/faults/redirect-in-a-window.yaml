protocol: raft
nodes: 5
duration: 4s
settings: {preVote: on, checkQuorum: off}
clients:
  - {name: c1, asks: ["x={n}", get x], after: 100ms, start: 400ms}
events:
  - {at: 900ms, pause: leader}
  - {at: 1300ms, resume: stopped}
  - {at: 1600ms, pause: leader}
  - {at: 3000ms, resume: stopped}
