protocol: gossip
nodes: 9
duration: 3s
settings: {topology: ring}
events:
  - {at: 150ms, crash: E}
