protocol: raft
nodes: 9
duration: 1500ms
settings: {preVote: on}
network: {rules: [drop every message sent 0ms..900ms]}
