protocol: spanner
nodes: 6
duration: 100ms
network: {latency: 2ms..4ms}
events:
  - {at: 10ms, propose: "x=1,y=1", to: A}
  - {at: 10ms, propose: "y=2,x=2", to: D}
