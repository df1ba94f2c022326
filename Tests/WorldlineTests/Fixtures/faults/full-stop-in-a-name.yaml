protocol: paxos
nodes: [Oslo, East St. Louis, Rome]
duration: 3s
events:
  - {at: 1s, crash: East St. Louis}
  - {at: 2500ms, restart: stopped}
