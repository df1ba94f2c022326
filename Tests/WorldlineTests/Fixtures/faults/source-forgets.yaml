protocol: gossip
nodes: 16
seed: 3
duration: 4s
settings: {strategy: push-pull, topology: grid, mode: events}
events:
  - {at: 300ms, crash: A}
  - {at: 350ms, wipe: A}
  - {at: 1500ms, restart: A}
  - {at: 50ms, pause: P}
  - {at: 2s, resume: P}
figure: spread
