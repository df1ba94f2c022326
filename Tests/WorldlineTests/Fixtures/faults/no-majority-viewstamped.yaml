protocol: viewstamped
nodes: 5
duration: 4s
events:
  - {at: 1s, crash: follower 1}
  - {at: 1.1s, crash: follower 1}
  - {at: 1.2s, pause: follower 1}
  - {at: 1.5s, propose: x=1, to: leader}
  - {at: 3s, restart: stopped}
