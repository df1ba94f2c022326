protocol: gossip
nodes: 25
duration: 3s
network: {loss: 15%}
settings: {strategy: push, topology: grid}
events: [{at: 50ms, crash: G},{at: 650ms, crash: B},{at: 1500ms, restart: G},{at: 50ms, crash: S}]
