protocol: store
nodes: [cache-eu-1, cache-eu-2, cache-us-1, cache-us-2, cache-ap-1, cache-ap-2]
seed: 613
duration: 3s
network: {loss: 5%}
settings: {conflicts: lastWriterWins, preload: 10}
events:
  - {at: 20ms, propose: "x=1", to: cache-eu-1}
  - {at: 60ms, propose: "y=7", to: cache-us-1}
  - {at: 500ms, partition: [[cache-eu-1, cache-eu-2], [others]]}
  - {at: 650ms, propose: "x=2", to: cache-eu-2}
  - {at: 700ms, propose: "x=3", to: cache-ap-1}
  - {at: 800ms, propose: "delete y", to: cache-eu-1}
  - {at: 900ms, crash: cache-us-2}
  - {at: 1.4s, heal: all}
  - {at: 2.2s, restart: cache-us-2}
