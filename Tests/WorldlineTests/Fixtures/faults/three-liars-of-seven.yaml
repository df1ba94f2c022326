protocol: pbft
nodes: 7
seed: 9
duration: 1500ms
settings: {lies: {A: equivocate, B: equivocate, C: equivocate}}
clients:
  - {name: c1, asks: ["x={n}"], after: 100ms, count: 3}
