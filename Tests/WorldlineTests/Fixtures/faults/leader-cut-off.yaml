protocol: paxos-commit
nodes: 6
duration: 900ms
events: [{at: 10ms, propose: t, to: A},{when: prepare is sent, after: 1ms, partition: [[A,D],[others]]},{at: 600ms, heal: all}]
