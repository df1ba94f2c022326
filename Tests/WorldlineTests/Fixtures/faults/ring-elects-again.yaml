protocol: chang-roberts
nodes: 6
seed: 3
duration: 900ms
events:
  - {at: 104ms, crash: D}
  - {at: 292ms, restart: D}
