protocol: paxos
nodes: 5
duration: 3s
events:
  - {at: 1s, crash: A}
  - {at: 1s, crash: B}
  - {at: 1s, crash: C}
  - {at: 2s, restart: stopped}
