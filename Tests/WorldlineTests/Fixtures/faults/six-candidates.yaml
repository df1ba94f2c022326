protocol: raft
nodes: 9
seed: 57
duration: 1200ms
network: {latency: 10ms..40ms, loss: 10%}
settings: {electionTimeout: 150ms..200ms}
