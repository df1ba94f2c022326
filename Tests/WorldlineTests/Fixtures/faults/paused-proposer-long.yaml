protocol: multi-paxos
nodes: 5
duration: 10min
settings: {electionTimeout: 1s..2s, heartbeat: 250ms}
events: [{at: 400s, pause: leader},{at: 405s, resume: stopped}]
