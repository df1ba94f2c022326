protocol: store
nodes: [A, B, C]
seed: 7
duration: 4s
settings: {exchangeEvery: 500ms, treeDepth: 3}
events:
  - {at: 20ms, propose: "x=1", to: A}
  - {at: 600ms, partition: [[others], [C]]}
  - {at: 650ms, propose: "x=2", to: A}
  - {at: 700ms, propose: "y=3", to: C}
  - {at: 1.2s, heal: all}
  - {at: 1.5s, propose: "x=5", to: A}
  - {at: 1.51s, propose: "x=6", to: C}
figure: convergence
