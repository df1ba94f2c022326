protocol: raft
nodes: 5
duration: 2s
events: [{at: 600ms, pause: leader},{at: 1200ms, resume: stopped}]
network: {loss: 3%}
