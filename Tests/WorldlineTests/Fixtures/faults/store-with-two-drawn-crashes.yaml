protocol: store
nodes: 5
duration: 10s
faults: {crashes: 2..2, between: 1s..8s, mend: 1s..2s}
