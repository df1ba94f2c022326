protocol: raft-service
nodes: 5
duration: 2s
settings: {firstTimeouts: {A: 50ms}, preVote: on, reads: lease}
clients: [{name: c1, asks: ["x={n}"], after: 100ms, start: 120ms, nodes: [A], tries: 1}]
events:
  - {at: 200ms, disk: slow by 900ms, of: A}
  - {at: 500ms, disk: sound, of: A}
