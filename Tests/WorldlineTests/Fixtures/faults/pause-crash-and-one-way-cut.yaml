protocol: raft
nodes: 7
duration: 5s
settings: {preVote: on, checkQuorum: on}
network: {loss: 2%}
events:
  - {at: 600ms, pause: leader}
  - {at: 900ms, crash: follower 2}
  - {at: 1.5s, partition: [[leader], [others]], oneWay: true}
  - {at: 2s, resume: stopped}
  - {at: 3s, heal: all}
