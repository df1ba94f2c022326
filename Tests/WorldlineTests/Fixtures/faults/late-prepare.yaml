protocol: two-phase-commit
nodes: [A,B,C,TM]
duration: 2s
network: {latency: 10ms, rules: ["deliver the first prepare from TM to B after 600ms"]}
events: [{at: 10ms, propose: t1, to: A},{at: 60ms, partition: [[B],[others]]},{at: 500ms, heal: all}]
