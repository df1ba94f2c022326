protocol: raft
nodes: 5
duration: 4s
settings: {preVote: off, checkQuorum: off}
network: {loss: 10%}
clients:
  - {name: c1, asks: ["x={n}", get x], after: 100ms, start: 400ms}
events:
  - {at: 500ms, crash: leader}
  - {at: 600ms, crash: leader}
  - {at: 1100ms, crash: A}
  - {at: 1300ms, restart: stopped}
  - {at: 1400ms, crash: leader}
  - {at: 1700ms, restart: stopped}
  - {at: 1900ms, restart: stopped}
