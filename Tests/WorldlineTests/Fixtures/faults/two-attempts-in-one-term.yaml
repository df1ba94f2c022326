protocol: raft
nodes: 7
seed: 2015
duration: 3000ms
network: {latency: 5ms..15ms, loss: 0%}
events:
  - {at: 515ms, partition: [[D, B, E], [others]]}
  - {at: 798ms, heal: all}
  - {at: 1775ms, partition: [[E], [others]]}
  - {at: 1957ms, heal: all}
  - {at: 2225ms, crash: E}
  - {at: 2775ms, restart: stopped}
