protocol: store
nodes: 5
duration: 2s
settings: {conflicts: lastWriterWins}
events:
  - {at: 100ms, partition: [[A,B],[others]]}
  - {at: 150ms, propose: "x=1", to: A}
  - {at: 160ms, propose: "x=2", to: D}
  - {at: 600ms, heal: all}
