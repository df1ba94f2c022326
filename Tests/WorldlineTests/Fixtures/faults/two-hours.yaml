protocol: raft
nodes: 5
duration: 2h
settings: {electionTimeout: 1s..2s, heartbeat: 500ms}
events:
  - {at: 30min, crash: leader}
  - {at: 60min, restart: stopped}
  - {at: 90min, partition: [[leader],[others]]}
  - {at: 5416s, heal: all}
