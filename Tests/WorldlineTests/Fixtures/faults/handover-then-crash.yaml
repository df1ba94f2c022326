protocol: raft-service
nodes: 5
duration: 2500ms
settings: {firstTimeouts: {A: 50ms}, preVote: on}
events: [{at: 200ms, crash: E},{at: 300ms, propose: transfer E, to: A},{at: 350ms, crash: A}]
clients: [{name: c1, asks: ["x={n}"], after: 20ms, start: 120ms}]
