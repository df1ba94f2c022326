protocol: gossip
nodes: 30
duration: 3s
network: {loss: 20%}
settings: {strategy: push, stop: counter, k: 3}
events: [{at: 50ms, pause: 4},{at: 2s, resume: 4},{at: 50ms, crash: 7},{at: 2500ms, restart: 7}]
