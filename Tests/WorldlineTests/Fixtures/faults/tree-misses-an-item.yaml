protocol: plumtree
nodes: 14
seed: 4
duration: 5s
network: {loss: 5%}
events:
 - {at: 3s, propose: m1, to: A}
 - {at: 3300ms, crash: C}
 - {at: 3310ms, partition: [[D,E,F],[others]]}
 - {at: 3350ms, propose: m2, to: B}
 - {at: 4s, heal: all}
