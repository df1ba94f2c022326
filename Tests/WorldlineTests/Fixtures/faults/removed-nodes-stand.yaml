protocol: raft-service
nodes: [A, B, C, D, E, F, G]
duration: 3s
settings: {firstTimeouts: {A: 50ms}, voters: [A,B,C], learners: [D,E]}
clients: [{name: c1, asks: ["x={n}", get x], after: 60ms}]
events:
  - {at: 400ms, partition: [[A,B,C],[D,E,F,G]]}
  - {at: 500ms, propose: voters A D E F G, to: A}
  - {at: 1200ms, heal: all}
  - {at: 1800ms, crash: B}
  - {at: 1850ms, crash: C}
  - {at: 2100ms, crash: leader}
