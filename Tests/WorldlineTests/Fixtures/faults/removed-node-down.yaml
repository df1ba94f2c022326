protocol: raft-service
nodes: 7
duration: 5s
settings: {voters: [A,B,C,D,E], firstTimeouts: {A: 100ms}}
clients:
  - {name: c1, asks: ["x={n}"], after: 100ms, start: 300ms}
events:
  - {at: 500ms, crash: E}
  - {at: 1s, propose: voters A B C F G, to: leader}
  - {at: 2s, crash: leader}
  - {at: 2.5s, partition: [[F, G], [others]]}
  - {at: 4s, heal: all}
