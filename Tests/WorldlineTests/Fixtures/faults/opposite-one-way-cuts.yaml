protocol: gossip
nodes: 16
seed: 11
duration: 2s
settings: {topology: grid, strategy: push, source: A}
events:
 - {at: 0ms, partition: [[A,B,C,D,E,F,G,H],[others]], oneWay: true}
 - {at: 0ms, partition: [[I,J,K,L,M,N,O,P],[A,B,C,D,E,F,G,H]], oneWay: true}
