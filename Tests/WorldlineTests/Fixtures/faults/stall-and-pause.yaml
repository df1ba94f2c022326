protocol: raft
nodes: 9
duration: 3s
clients: [{name: c1, asks: ["x={n}"], after: 100ms, start: 400ms}]
events: [{at: 877ms, disk: slow by 600ms, of: leader},{at: 1027ms, pause: follower 1},{at: 2s, resume: stopped}]
