protocol: gossip
nodes: 20
duration: 2s
network: {loss: 10%}
settings: {strategy: push}
events: [{at: 0ms, partition: [[P,Q,R,S],[others]]},{at: 450ms, partition: [[B,C,S],[others]]},{at: 900ms, heal: first},{at: 550ms, crash: A},{at: 750ms, restart: A}]
