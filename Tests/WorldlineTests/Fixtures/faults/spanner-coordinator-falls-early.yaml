protocol: spanner
nodes: 6
duration: 900ms
network: {latency: 2ms..4ms}
events:
  - {at: 110ms, propose: "x=1,y=1", to: A}
  - {at: 112ms, crash: A}
