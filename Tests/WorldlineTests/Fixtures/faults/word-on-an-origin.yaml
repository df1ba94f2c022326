protocol: raft
nodes: 5
seed: 117
duration: 3000ms
network: {latency: 2ms..8ms}
clients:
  - {name: client, asks: ["x={n}"], after: 50ms, patience: 300ms}
events: [{at: 1433ms, pause: B}, {at: 2272ms, resume: B}, {at: 1670ms, partition: [[C,E],[B,A,D]]}, {at: 2549ms, heal: all}, {at: 1144ms, crash: A}, {at: 1512ms, restart: A}]
