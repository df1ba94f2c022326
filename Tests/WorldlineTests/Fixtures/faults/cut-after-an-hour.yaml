protocol: raft
nodes: 5
duration: 2h
settings: {electionTimeout: 10s..20s, heartbeat: 3s}
events: [{at: 70min, partition: [[leader],[others]]},{at: 71min, heal: all}]
