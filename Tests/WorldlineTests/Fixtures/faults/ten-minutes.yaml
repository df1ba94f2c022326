title: Payments cluster, Tuesday night
protocol: raft
nodes: [fra-1, fra-2, ams-1, ams-2, lon-1]
duration: 10min
settings: {electionTimeout: 1s..2s, heartbeat: 300ms}
events:
  - {at: 100s, note: "deploy 4711 starts"}
  - {at: 300s, crash: leader}
  - {at: 301s, note: "pager goes off", of: ams-2}
  - {at: 305s, restart: stopped}
  - {at: 308s, partition: [[leader],[others]]}
  - {at: 309s, propose: "x=1", to: leader}
  - {at: 316s, heal: all}
  - {at: 500s, note: "all clear"}
