protocol: raft
nodes: 9
seed: 60221
duration: 5s
network: {loss: 8%, latency: 10ms..50ms}
clients:
  - {name: [c1, c2], asks: ["x={n}", get x], after: 100ms}
faults: {crashes: 3..4, partitions: 2..2, pauses: 1..2, between: 400ms..4s, mend: 400ms..1200ms}
