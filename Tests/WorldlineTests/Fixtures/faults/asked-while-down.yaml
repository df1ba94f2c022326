protocol: raft
nodes: 7
seed: 39
duration: 45s
clients: [{name: c, asks: "x={n}", after: 400ms}]
events: [{at: 12254ms, crash: leader}, {at: 12654ms, restart: stopped}, {at: 12554ms, partition: [[B,C],[others]]}, {at: 13154ms, heal: all}]
