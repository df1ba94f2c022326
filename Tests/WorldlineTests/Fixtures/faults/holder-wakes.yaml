protocol: lease-lock
nodes: [A,B,C,D,S]
seed: 3
duration: 3s
events:
  - {at: 300ms, pause: leader}
  - {at: 1200ms, resume: stopped}
  - {at: 1500ms, crash: S}
  - {at: 2100ms, restart: S}
