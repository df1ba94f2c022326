protocol: raft-service
nodes: 5
duration: 2500ms
settings: {firstTimeouts: {A: 50ms}, preVote: off}
events: [{at: 400ms, disk: slow by 400ms, of: A},{at: 400ms, disk: slow by 400ms, of: B},{at: 400ms, disk: slow by 400ms, of: C},{at: 400ms, disk: slow by 400ms, of: D},{at: 400ms, disk: slow by 400ms, of: E}]
clients: [{name: c1, asks: ["x={n}"], after: 20ms, start: 120ms}]
