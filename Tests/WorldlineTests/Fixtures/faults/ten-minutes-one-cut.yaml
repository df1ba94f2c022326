protocol: raft
nodes: 5
seed: 6
duration: 10min
settings: {electionTimeout: 1s..2s, heartbeat: 200ms}
events:
 - {at: 300s, propose: "x=1", to: leader}
 - {at: 302s, partition: [[leader],[others]]}
 - {at: 302100ms, propose: "x=2", to: leader}
 - {at: 308s, propose: "x=3", to: leader}
 - {at: 316s, heal: all}
 - {at: 100s, note: "deploy starts"}
