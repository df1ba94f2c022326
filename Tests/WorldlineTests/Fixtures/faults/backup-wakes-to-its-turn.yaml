protocol: pbft
nodes: [oslo, bergen, paris, milan, porto, riga, bern]
duration: 1500ms
events:
  - {at: 10ms, propose: "x=1", to: oslo}
  - {at: 150ms, crash: oslo}
  - {at: 160ms, pause: bergen}
  - {at: 200ms, propose: "x=2", to: paris}
  - {at: 1000ms, resume: bergen}
  - {at: 1100ms, restart: oslo}
