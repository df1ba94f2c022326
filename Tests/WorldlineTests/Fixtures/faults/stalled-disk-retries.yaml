protocol: raft-service
nodes: 5
duration: 2500ms
settings: {firstTimeouts: {A: 50ms}, preVote: off}
events: [{at: 400ms, disk: slow by 200ms, of: A}]
clients: [{name: c1, asks: ["x={n}"], after: 20ms, start: 120ms}]
