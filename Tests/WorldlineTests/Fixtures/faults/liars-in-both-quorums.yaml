protocol: pbft
nodes: 7
duration: 1s
settings: {lies: {C: withhold, D: equivocate}}
events: [{at: 10ms, propose: x=1, to: A},{at: 100ms, partition: [[A,B,C],[D,E,F,G]]},{at: 120ms, propose: y=2, to: A},{at: 600ms, heal: all}]

