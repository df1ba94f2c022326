title: Long store
protocol: store
nodes: [oslo, rome, kyiv, bern, riga]
duration: 10min
settings: {exchangeEvery: 1s, treeDepth: 3}
events:
  - {at: 300s, partition: [[others], [bern, riga]]}
  - {at: 302s, propose: "x=2", to: oslo}
  - {at: 303s, propose: "x=3", to: riga}
  - {at: 305s, crash: kyiv}
  - {at: 309s, restart: kyiv}
  - {at: 312s, heal: all}
