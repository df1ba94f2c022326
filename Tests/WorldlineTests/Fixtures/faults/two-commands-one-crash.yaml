protocol: raft
nodes: 5
seed: 31
duration: 2s
events:
  - {when: a node becomes leader, after: 30ms, propose: x=1, to: leader}
  - {when: a node becomes leader, after: 70ms, propose: y=2, to: leader}
  - {when: a node becomes leader, after: 60ms, crash: follower 1}
  - {when: a node becomes leader, after: 140ms, stop: run}
