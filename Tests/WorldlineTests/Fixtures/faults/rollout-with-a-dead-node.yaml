title: Config rollout
protocol: gossip
nodes: 36
duration: 5s
settings: {strategy: push, topology: grid}
network: {loss: 10%}
events:
  - {at: 250ms, crash: "7"}
  - {at: 300ms, note: "rack 7 burns"}
