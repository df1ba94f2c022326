# 3.2 million heartbeats and answers, and no client.
protocol: raft
nodes: 5
duration: 20000s
