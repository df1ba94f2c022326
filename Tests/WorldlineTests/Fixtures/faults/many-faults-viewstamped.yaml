protocol: viewstamped
nodes: 7
duration: 8s
events:
  - {at: 800ms, propose: x=1, to: leader}
  - {at: 1s, pause: leader}
  - {at: 1.1s, crash: follower 1}
  - {at: 2s, crash: leader}
  - {at: 2.05s, crash: follower 2}
  - {at: 3s, propose: x=2, to: follower 1}
  - {at: 4s, resume: stopped}
  - {at: 5s, restart: stopped}
  - {at: 6s, partition: [[leader, follower 1],[others]]}
  - {at: 6.1s, propose: x=3, to: leader}
