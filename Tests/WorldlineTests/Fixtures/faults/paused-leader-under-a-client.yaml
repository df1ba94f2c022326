protocol: multi-paxos
nodes: 7
duration: 1825ms
clients: [{name: app, asks: ["x={n}"], after: 80ms}]
events: [{at: 500ms, pause: leader}, {at: 1279ms, resume: stopped}]
