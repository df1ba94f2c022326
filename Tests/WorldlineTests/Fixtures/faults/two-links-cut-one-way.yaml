protocol: gossip
nodes: 16
seed: 11
duration: 2s
settings: {topology: grid, strategy: push, source: A}
events:
 - {at: 0ms, partition: [[E],[A]], oneWay: true}
 - {at: 0ms, partition: [[B],[A]], oneWay: true}
