protocol: lease-lock
nodes: 4
duration: 2s
events: [{at: 400ms, pause: leader},{at: 1400ms, resume: stopped}]
