protocol: raft
nodes: 7
duration: 3s
settings: {firstTimeouts: {A: 50ms}}
clients: [{name: c1, asks: ["x={n}"], after: 60ms}]
events:
  - {at: 400ms, partition: [[B,C,D,E],[A]], oneWay: true}
  - {at: 700ms, pause: F}
  - {at: 800ms, crash: F}
  - {at: 900ms, partition: [[A,B,C],[D,E,F,G]]}
  - {at: 1300ms, heal: first}
  - {at: 1500ms, restart: F}
  - {at: 2200ms, heal: all}
