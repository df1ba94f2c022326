protocol: store
nodes: [frankfurt-replica-1, frankfurt-replica-2, virginia-replica-1, virginia-replica-2, singapore-replica-1, sao-paulo-replica-1]
duration: 3s
settings: {preload: 100}
events:
  - {at: 100ms, partition: [[frankfurt-replica-1, frankfurt-replica-2], [others]]}
  - {at: 200ms, propose: "x=1", to: frankfurt-replica-1}
  - {at: 250ms, propose: "x=2", to: virginia-replica-1}
  - {at: 300ms, propose: "y=2", to: singapore-replica-1}
  - {at: 1s, heal: all}
