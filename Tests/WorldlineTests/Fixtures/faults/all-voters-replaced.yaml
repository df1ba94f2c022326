protocol: raft-service
nodes: 7
duration: 2500ms
settings: {firstTimeouts: {A: 50ms}, voters: [A,B,C], learners: [D,E,F,G], checkQuorum: on, preVote: on}
clients: [{name: c1, asks: ["x={n}", get x], after: 100ms, start: 120ms}]
events:
  - {at: 300ms, propose: voters D E F, to: A}
  - {at: 900ms, crash: A}
  - {at: 920ms, crash: B}
  - {at: 940ms, crash: C}
  - {at: 1s, crash: G}
  - {at: 1400ms, pause: leader}
  - {at: 2s, resume: stopped}
