protocol: raft
nodes: 7
seed: 113
duration: 3s
network: {latency: 5ms..25ms, loss: 3%}
events:
  - {at: 600ms, crash: leader}
  - {at: 1200ms, crash: leader}
  - {at: 1600ms, restart: stopped}
  - {at: 1900ms, partition: [[A,B,C],[D,E,F,G]]}
  - {at: 2500ms, heal: all}
