protocol: raft
nodes: 7
seed: 23
duration: 4s
clients: [{name: c, asks: "x={n}", after: 300ms}]
faults: {crashes: 3..3, partitions: 1..1, pauses: 1..1, between: 400ms..3s}
