protocol: gossip
nodes: 36
seed: 4
duration: 3s
network: {latency: 4ms..12ms, loss: 5%}
settings: {topology: small-world, lies: {0: equivocate, 5: version}}
events: []
