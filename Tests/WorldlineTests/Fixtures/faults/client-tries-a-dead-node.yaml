protocol: raft
nodes: 7
seed: 2
duration: 3s
clients:
  - {name: c1, asks: ["x={n}", get x], after: 200ms, start: 400ms}
  - {name: c2, asks: ["y={n}"], after: 300ms, start: 420ms}
faults: {crashes: 1..2, partitions: 0..1, pauses: 0..1, between: 500ms..1800ms, mend: 400ms..1s}
