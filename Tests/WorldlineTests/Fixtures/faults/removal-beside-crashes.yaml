protocol: raft-service
nodes: 9
duration: 2s
settings: {firstTimeouts: {A: 50ms}, voters: [A,B,C,D,E], learners: [F,G], witnesses: [E], reads: log}
clients: [{name: c1, asks: ["x={n}"], after: 60ms}]
events:
  - {at: 300ms, crash: D}
  - {at: 350ms, crash: C}
  - {at: 400ms, propose: remove B, to: A}
  - {at: 800ms, propose: promote F, to: A}
  - {at: 1300ms, restart: C}
