protocol: raft-service
nodes: [n1, n2, n3, n4, n5, n6, n7]
seed: 2
duration: 4s
settings: {voters: [n1,n2,n3], snapshotEvery: 5, firstTimeouts: {n1: 50ms}}
clients:
  - {name: c1, asks: ["x={n}", "y={n}", get x], after: 150ms, start: 200ms}
events:
  - {at: 500ms, crash: n3}
  - {at: 800ms, propose: voters n1 n2 n3 n4 n5, to: leader}
  - {at: 1.5s, restart: n3}
  - {at: 1.8s, propose: voters n4 n5 n6, to: leader}
  - {at: 2.6s, crash: n1}
  - {at: 2.6s, crash: n2}
  - {at: 2.7s, crash: n3}
  - {at: 3s, crash: leader}
