protocol: raft
nodes: 5
duration: 330ms
events:
 - {at: 220ms, propose: "config/feature/checkout=on", to: leader}
 - {at: 270ms, propose: "config/feature/checkout=off", to: leader}
 - {at: 250ms, crash: follower 1}
