protocol: raft-service
nodes: 5
duration: 6s
settings: {firstTimeouts: {A: 50ms}}
clients: [{name: c1, asks: ["x={n}"], after: 100ms, start: 120ms}]
events:
  - {at: 500ms, propose: transfer B, to: A}
  - {at: 700ms, crash: A}
  - {at: 1000ms, restart: A}
  - {at: 1500ms, propose: transfer C, to: B}
  - {at: 1700ms, crash: B}
  - {at: 2000ms, restart: B}
  - {at: 2500ms, propose: transfer D, to: C}
  - {at: 2700ms, crash: C}
  - {at: 3000ms, restart: C}
  - {at: 3500ms, propose: transfer E, to: D}
  - {at: 3700ms, crash: D}
  - {at: 4000ms, restart: D}
  - {at: 4500ms, propose: transfer A, to: E}
  - {at: 4700ms, crash: E}
  - {at: 5000ms, restart: E}
