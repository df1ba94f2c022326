protocol: raft
nodes: 3
seed: 7
duration: 1200ms
events: [{at: 500ms, crash: leader}]
