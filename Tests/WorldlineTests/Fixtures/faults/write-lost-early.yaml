protocol: store
nodes: 6
duration: 3s
settings: {exchangeEvery: 150ms, treeDepth: 3, conflicts: lastWriterWins}
events:
  - {at: 20ms, propose: "x=1", to: A}
  - {at: 40ms, propose: "add cart milk", to: B}
  - {at: 500ms, clockStep: -400ms, of: E}
  - {at: 600ms, partition: [[A,B,C], [D,E,F]]}
  - {at: 650ms, propose: "x=2", to: A}
  - {at: 800ms, propose: "x=3", to: E}
  - {at: 820ms, propose: "increment visits", to: B}
  - {at: 850ms, propose: "increment visits", to: F}
  - {at: 900ms, crash: F}
  - {at: 950ms, propose: "remove cart milk", to: C}
  - {at: 1s, propose: "add cart tea", to: D}
  - {at: 1.4s, heal: all}
  - {at: 2.2s, restart: F}
