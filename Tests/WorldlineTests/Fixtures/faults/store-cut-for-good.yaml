protocol: store
nodes: 9
duration: 1s
network: {loss: 10%}
events: [{at: 10ms, propose: "x=1", to: A},{at: 20ms, partition: [[G,H,I],[others]]},{at: 100ms, propose: "y=1", to: H},{at: 200ms, propose: "x=2", to: G}]
