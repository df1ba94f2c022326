protocol: gossip
nodes: 9
seed: 11
duration: 2s
settings: {stop: counter, k: 2, mode: events}
faults: {crashes: 2..3, pauses: 1..1, between: 100ms..900ms}
