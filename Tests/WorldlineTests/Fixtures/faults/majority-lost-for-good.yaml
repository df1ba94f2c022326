protocol: raft
nodes: 3
duration: 60s
events: [{at: 20s, crash: follower 1},{at: 20.2s, crash: follower 1}]
clients: [{name: c, asks: ["x={n}"], every: 200ms}]
