protocol: raft
nodes: [frankfurt,dublin,oregon,tokyo,sydney,mumbai,virginia]
seed: 4
duration: 600s
settings: {heartbeat: 500ms, electionTimeout: 1500ms..3s}
events: [{at: 200s, crash: leader},{at: 206s, restart: stopped},{at: 209s, partition: [[leader, follower 1],[others]]},{at: 216s, heal: all},{at: 450s, pause: follower 1},{at: 455s, resume: stopped}]
