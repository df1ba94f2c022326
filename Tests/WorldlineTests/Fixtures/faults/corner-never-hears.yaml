protocol: gossip
nodes: 25
seed: 3
duration: 3s
network: {latency: 5ms..25ms, loss: 5%}
settings: {strategy: push, topology: grid, mode: events, fanout: 1}
events:
  - {at: 150ms, crash: G}
  - {at: 200ms, pause: M}
  - {at: 300ms, partition: [[A,B,C,D,E,F,G,H,I,J],[others]]}
  - {at: 900ms, heal: all}
  - {at: 1000ms, crash: B}
  - {at: 1100ms, crash: Y}
  - {at: 1500ms, resume: M}
  - {at: 1600ms, restart: G}
figure: spread
