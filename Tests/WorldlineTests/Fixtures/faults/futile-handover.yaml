protocol: raft-service
nodes: 5
duration: 1500ms
settings: {firstTimeouts: {A: 50ms}, preVote: on}
clients: [{name: c1, asks: ["x={n}"], after: 100ms, start: 120ms, nodes: [A], tries: 1}]
events:
  - {at: 200ms, crash: E}
  - {at: 300ms, propose: transfer E, to: A}
