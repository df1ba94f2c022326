protocol: multi-raft
nodes: [tikv-1, tikv-2, tikv-3, tikv-4, tikv-5, tikv-6]
seed: 4
duration: 3s
network: {latency: 2ms..10ms, loss: 1%}
settings: {ranges: 6}
events:
  - {at: 600ms, crash: tikv-2}
  - {at: 900ms, pause: tikv-3}
  - {at: 1200ms, partition: [[tikv-5, tikv-6],[others]]}
  - {at: 1500ms, resume: tikv-3}
  - {at: 2000ms, heal: all}
  - {at: 2400ms, restart: tikv-2}
figure: groups
