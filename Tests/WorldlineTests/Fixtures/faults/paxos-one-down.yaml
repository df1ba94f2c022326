protocol: paxos
nodes: 5
duration: 2s
settings: {}
events:
  - {at: 10ms, propose: x, to: A}
  - {at: 15ms, propose: y, to: E}
  - {at: 55ms, crash: C}
