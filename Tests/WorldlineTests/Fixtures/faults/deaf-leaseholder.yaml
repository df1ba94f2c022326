protocol: leased-paxos
nodes: 5
duration: 4s
clients: [{name: c1, asks: ["x={n}", get x], start: 500ms, after: 150ms}]
events: [{at: 1s, partition: [[others],[leader]], oneWay: true},{at: 2.5s, heal: all}]
