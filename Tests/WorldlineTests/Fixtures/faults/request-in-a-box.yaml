protocol: raft
nodes: 6
seed: 5173
duration: 3000ms
network: {latency: 5ms..15ms, loss: 3%}
events:
  - {at: 1586ms, propose: "y=2", to: leader}
  - {at: 1710ms, partition: [[A, D, B], [others]], oneWay: true}
  - {at: 1719ms, propose: "z=3", to: leader}
  - {at: 2178ms, crash: leader}
  - {at: 2259ms, crash: leader}
  - {at: 2443ms, propose: "x=1", to: leader}
  - {at: 2447ms, restart: stopped}
  - {at: 2470ms, restart: stopped}
  - {at: 2505ms, heal: all}
