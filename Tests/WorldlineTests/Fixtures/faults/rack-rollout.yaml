title: Rack rollout
protocol: gossip
nodes: 36
duration: 5s
network: {loss: 10%}
settings: {strategy: push, topology: grid}
events:
  - {at: 250ms, crash: 7}
  - {at: 300ms, note: "pager fires"}
  - {at: 450ms, crash: 20}
  - {at: 500ms, note: "disk swapped", of: 7}
  - {at: 1500ms, restart: 7}
