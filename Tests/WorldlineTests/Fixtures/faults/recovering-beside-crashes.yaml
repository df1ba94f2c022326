protocol: viewstamped
nodes: 5
duration: 2500ms
clients: [{name: c1, asks: ["x={n}"], after: 100ms}]
events:
  - {at: 400ms, crash: A}
  - {at: 420ms, crash: B}
  - {at: 1000ms, restart: A}
  - {at: 1005ms, crash: D}
  - {at: 1600ms, restart: B}
