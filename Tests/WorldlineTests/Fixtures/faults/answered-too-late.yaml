protocol: viewstamped
nodes: 5
duration: 4s
clients: [{name: c1, asks: ["x={n}", get x], start: 500ms, after: 150ms}]
events: [{at: 0.8s, crash: follower 1},{at: 1s, crash: follower 1},{at: 1.5s, pause: follower 1},{at: 2.7s, resume: stopped}]
