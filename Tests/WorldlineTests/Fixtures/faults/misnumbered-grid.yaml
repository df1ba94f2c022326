protocol: gossip
nodes: 16
seed: 2
duration: 3s
network: {latency: 4ms..12ms, loss: 0%}
settings: {topology: grid, lies: {B: version}}
events: []
