protocol: gossip
nodes: 23
seed: 11
duration: 5s
settings: {topology: grid, strategy: pull, source: A}
events:
 - {at: 200ms, partition: [[A,B,F,G,K,L],[others]], oneWay: true}
 - {at: 300ms, pause: G}
 - {at: 1500ms, resume: G}
