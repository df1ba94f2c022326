title: Night with two incidents
protocol: multi-paxos
nodes: [db-fra-1, db-fra-2, db-ams-1, db-ams-2, db-lon-1]
duration: 60s
events:
  - {at: 5s, crash: leader}
  - {at: 20s, partition: [[follower 1],[others]]}
  - {at: 30s, pause: follower 2}
  - {at: 35s, propose: "x=1", to: leader}
  - {at: 45s, resume: stopped}
  - {at: 50s, heal: all}
