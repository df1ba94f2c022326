protocol: plumtree
nodes: 30
seed: 2
duration: 6s
settings: {neighbors: 3}
network: {latency: 5ms..30ms, loss: 5%}
events:
  - {at: 2s, crash: "3"}
  - {at: 2s, crash: "4"}
  - {at: 2500ms, propose: m1, to: "0"}
  - {at: 2520ms, crash: "0"}
  - {at: 3s, restart: "3"}
  - {at: 3500ms, restart: "0"}
figure: spread
