protocol: raft
nodes: [oslo, bergen, paris, milan, porto, riga, bern]
duration: 3s
network: {loss: 3%}
clients: [{name: [web, api], asks: ["x={n}"], after: 100ms, start: 300ms}]
events:
  - {at: 600ms, partition: [[others], [leader]], oneWay: true}
  - {at: 900ms, crash: follower 2}
  - {at: 1400ms, crash: leader}
  - {at: 2000ms, heal: all}
  - {at: 2200ms, restart: stopped}
