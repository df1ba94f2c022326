protocol: multi-raft
nodes: 6
seed: 2
duration: 1500ms
network: {latency: 4ms..12ms, loss: 0%}
settings: {ranges: 6}
events: [{at: 300ms, crash: B},{at: 300ms, crash: C}]
