protocol: raft
nodes: [node-1, node-2, node-3, node-4, node-5, node-6, node-7]
duration: 300ms
seed: 1
