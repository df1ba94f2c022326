protocol: swim
nodes: [A,B,C,D,E,F,G,H,I]
seed: 139
duration: 3s
events:
  - {at: 951ms, crash: F}
  - {at: 1000ms, pause: F}
  - {at: 1340ms, pause: I}
  - {at: 1544ms, crash: I}
  - {at: 1900ms, partition: [[others],[D]]}
  - {at: 2215ms, restart: I}
  - {at: 2505ms, heal: all}
