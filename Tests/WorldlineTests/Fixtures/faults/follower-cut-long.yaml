protocol: raft
nodes: 5
duration: 10min
settings: {electionTimeout: 1s..2s, heartbeat: 250ms}
events: [{at: 200s, partition: [[follower 1],[others]]},{at: 208s, heal: all}]
