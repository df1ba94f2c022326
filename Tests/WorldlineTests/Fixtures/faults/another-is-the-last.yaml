protocol: crdt
nodes: 14
seed: 6
duration: 3s
network: {loss: 5%}
clients:
  - {name: c1, asks: ["add cart item{n}", "likes+=1"], nodes: [A], after: 300ms, count: 6}
  - {name: c2, asks: ["x={n}", "likes+=1"], nodes: [K], after: 300ms, count: 6}
faults: {crashes: 2..2, partitions: 2..2, pauses: 1..1, between: 200ms..2s, mend: 400ms..900ms}
figure: convergence
