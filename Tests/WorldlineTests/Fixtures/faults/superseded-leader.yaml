protocol: raft
nodes: 7
duration: 2200ms
network: {loss: 3%}
events: [{at: 400ms, propose: "x=1", to: leader},{at: 500ms, partition: [[leader, follower 1],[others]]},{at: 520ms, propose: "x=2", to: leader},{at: 560ms, crash: follower 3},{at: 1100ms, propose: "y=3", to: leader},{at: 1104ms, crash: leader},{at: 1200ms, propose: "z=4", to: E},{at: 1300ms, restart: stopped},{at: 1600ms, heal: all},{at: 1700ms, pause: follower 2},{at: 1900ms, propose: "x=5", to: leader},{at: 2190ms, propose: "x=6", to: leader}]
