protocol: raft
nodes: 3
duration: 80s
events: [{at: 20s, crash: leader},{at: 20.5s, restart: stopped},{at: 40s, crash: leader},{at: 40.5s, restart: stopped},{at: 60s, crash: leader},{at: 60.5s, restart: stopped}]

