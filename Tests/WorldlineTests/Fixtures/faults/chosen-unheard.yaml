protocol: paxos
nodes: 5
duration: 1s
events: [{at: 10ms, propose: x, to: A},{at: 35ms, crash: A},{at: 80ms, propose: y, to: E}]
