protocol: raft
nodes: 5
duration: 3s
events: [{at: 600ms, crash: follower 1},{at: 700ms, crash: follower 1},{at: 800ms, crash: follower 1},{at: 1s, propose: x=1, to: leader},{at: 2s, restart: stopped}]
