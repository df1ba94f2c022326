protocol: pbft
nodes: 5
duration: 4s
clients: [{name: c1, asks: ["x={n}", get x], start: 500ms, after: 150ms}]
events: [{at: 1s, pause: leader},{at: 1.8s, crash: follower 1},{at: 2.5s, resume: stopped}]
