protocol: raft
nodes: 5
seed: 3103
duration: 1500ms
network: {latency: 5ms..15ms, loss: 0%}
events:
  - {at: 418ms, partition: [[C, B], [others]], oneWay: true}
  - {at: 481ms, propose: "x=1", to: leader}
  - {at: 655ms, pause: E}
  - {at: 804ms, crash: leader}
  - {at: 926ms, heal: all}
  - {at: 1032ms, restart: stopped}
  - {at: 1221ms, propose: "y=2", to: leader}
  - {at: 1292ms, propose: "z=3", to: leader}
  - {at: 1346ms, resume: stopped}
