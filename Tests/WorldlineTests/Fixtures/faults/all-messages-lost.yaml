{protocol: caspaxos, nodes: 3, duration: 2s, network: {loss: 100%}, events: [{at: 100ms, propose: "x=1", to: A},{at: 1900ms, crash: C},{at: 1910ms, restart: C}]}
