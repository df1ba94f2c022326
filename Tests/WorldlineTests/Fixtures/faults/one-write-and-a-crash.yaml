protocol: quorum-store
nodes: [A, B, C, D, E, F, G, H, I]
seed: 4969
duration: 3000ms
events:
  - {at: 378ms, propose: "x=1", to: D}
  - {at: 1150ms, propose: "x=2", to: B}
  - {at: 589ms, propose: "x=3", to: E}
  - {at: 392ms, crash: I}
  - {at: 760ms, restart: stopped}
  - {at: 853ms, crash: B}
  - {at: 1028ms, partition: [[E], [others]], oneWay: true}
  - {at: 1446ms, heal: all}
