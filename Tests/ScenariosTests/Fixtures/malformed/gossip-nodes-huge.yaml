protocol: gossip
nodes: 10000001
duration: 2s
