protocol: failure-detector
nodes: 4
duration: 60s
events: [{at: 5s, pause: C}]
