protocol: raft
nodes: 3
duration: 25h
