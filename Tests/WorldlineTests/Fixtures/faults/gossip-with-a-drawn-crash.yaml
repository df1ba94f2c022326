protocol: gossip
nodes: 5
duration: 3s
faults: {crashes: 1..1, between: 10ms..30ms, mend: 100ms..500ms}
