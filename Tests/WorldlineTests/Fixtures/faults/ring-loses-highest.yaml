protocol: chang-roberts
nodes: [A, B, C, D, E, F, G, H]
seed: 17
duration: 200ms
events:
  - {at: 9ms, crash: B}
  - {at: 28ms, restart: B}
  - {at: 42ms, crash: E}
  - {at: 49ms, restart: E}
