protocol: store
nodes: 5
seed: 4
duration: 2s
network: {loss: 40%}
settings: {preload: 1000, treeDepth: 2, quietUntil: 100ms}
events:
  - {at: 10ms, propose: "k017=1", to: A}
  - {at: 20ms, propose: "k042=2", to: B}
  - {at: 25ms, propose: "k050=2", to: A}
  - {at: 30ms, propose: "k088=3", to: C}
figure: merkle
