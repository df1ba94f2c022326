protocol: raft-service
nodes: 5
duration: 1s
settings: {firstTimeouts: {A: 50ms}, voters: [A,B,C], learners: [D,E]}

events:
  - {at: 200ms, partition: [[A,D,E],[B,C]]}
  - {at: 220ms, propose: x=1, to: A}
  - {at: 240ms, propose: promote D, to: A}
  - {at: 260ms, propose: transfer D, to: A}
