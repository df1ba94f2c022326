protocol: swim
nodes: 7
duration: 3s
network: {loss: 25%}
