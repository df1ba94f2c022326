protocol: two-phase-commit
nodes: 6
duration: 2s
settings: {}
events: [{at: 10ms, propose: t1, to: A},{at: 28ms, crash: A},{at: 400ms, restart: A}]

