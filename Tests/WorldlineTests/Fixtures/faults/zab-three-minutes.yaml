protocol: zab-ensemble
nodes: [A, B, C, D, E]
seed: 3
duration: 3min
network: {latency: 5ms..15ms}
events:
  - {at: 10s, propose: x=1, to: leader}
  - {at: 40s, crash: leader}
  - {at: 70s, restart: stopped}
  - {at: 100s, partition: [[leader], [others]]}
  - {at: 100050ms, propose: x=2, to: leader}
  - {at: 130s, heal: all}
  - {at: 150s, pause: leader}
  - {at: 155s, resume: stopped}
  - {at: 160s, propose: x=3, to: leader}
