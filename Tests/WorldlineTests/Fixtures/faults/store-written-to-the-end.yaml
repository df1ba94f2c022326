protocol: store
nodes: 3
duration: 4s
clients:
  - {name: client, asks: ["x={n}"], after: 50ms, patience: 300ms}
events: [{at: 1s, crash: A},{at: 2s, restart: A},{at: 1500ms, note: pager}]
