protocol: raft
nodes: 7
seed: 33
duration: 2s
network: {loss: 3%}
settings: {firstTimeouts: {A: 100ms}, preVote: on, checkQuorum: on}
clients:
  - {name: c1, asks: ["x={n}"], beside: A, after: 200ms, start: 200ms}
events:
  - {at: 400ms, partition: [[B,C,D,E],[A]], oneWay: true}
  - {at: 500ms, partition: [[A,F],[G]]}
  - {at: 1000ms, pause: leader}
  - {at: 1200ms, heal: first}
  - {at: 1600ms, resume: stopped}
