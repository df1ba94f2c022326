protocol: viewstamped
nodes: 5
duration: 1s
events: [{at: 100ms, propose: x=1, to: A},{at: 102ms, crash: A},{at: 150ms, pause: B},{at: 700ms, restart: A},{at: 800ms, resume: B}]
