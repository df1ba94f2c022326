protocol: swim
nodes: 8
seed: 5
duration: 1min
events: [{at: 10s, pause: C},{at: 10.4s, resume: C},{at: 40s, crash: F},{at: 50s, restart: F}]
