protocol: gossip
nodes: 12
seed: 2
duration: 3s
settings: {strategy: push, fanout: 2, topology: ring, lies: {C: withhold, J: withhold}}
