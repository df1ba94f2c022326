protocol: raft
nodes: 2
duration: 5s
events:
  - {at: 1050ms, restart: stopped}
  - {at: 1800ms, heal: all}
  - {at: 1850ms, crash: B}
  - {at: 2700ms, crash: leader}
  - {at: 3350ms, restart: stopped}
  - {at: 3950ms, crash: leader}
