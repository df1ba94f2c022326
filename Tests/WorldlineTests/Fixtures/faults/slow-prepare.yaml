protocol: two-phase-commit
nodes: [A,B,C,TM]
duration: 2s
network: {latency: 10ms, rules: ["deliver the first prepare from TM to C after 600ms"]}
events: [{at: 10ms, propose: t1, to: A},{at: 119ms, pause: C},{at: 121ms, resume: C}]
