protocol: swim
nodes: 5
duration: 2s
events: [{at: 200ms, pause: C},{at: 1500ms, resume: C}]
