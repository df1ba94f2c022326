protocol: gossip
nodes: 100
seed: 311
duration: 9s
settings: {strategy: push, fanout: 2, topology: ring}
