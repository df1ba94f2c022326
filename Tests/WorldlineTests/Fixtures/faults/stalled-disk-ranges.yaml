protocol: multi-raft
nodes: 5
duration: 4s
clients: [{name: c1, asks: ["x={n}"], after: 100ms, start: 620ms}]
events:
  - {at: 1s, disk: slow by 1500ms, of: leader}
