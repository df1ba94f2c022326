protocol: attested-gossip
nodes: 7
seed: 3
duration: 500ms
network: {latency: 4ms..12ms, loss: 10%}
settings: {lies: {C: equivocate, F: forge}}
events: [{at: 5ms, crash: G},{at: 10ms, propose: "x=1", to: C},{at: 100ms, propose: "y=2", to: A},{at: 250ms, restart: G}]
