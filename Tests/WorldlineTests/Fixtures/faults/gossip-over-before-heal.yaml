protocol: gossip
nodes: 9
duration: 3s
settings: {topology: grid, mode: events}
events:
  - {at: 50ms, partition: [[A,B,C],[others]]}
  - {at: 800ms, heal: all}
