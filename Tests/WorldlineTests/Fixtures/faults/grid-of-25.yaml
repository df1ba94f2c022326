protocol: gossip
nodes: 25
duration: 10s
settings: {topology: grid, strategy: push-pull}
figure: spread
