protocol: two-phase-commit
nodes: [A,B,C,TM]
duration: 2s
network: {latency: 10ms}
events: [{at: 10ms, propose: t1, to: A},{at: 45ms, partition: [[B,C],[others]]},{at: 100ms, pause: C},{at: 110ms, resume: C},{at: 400ms, heal: all}]
