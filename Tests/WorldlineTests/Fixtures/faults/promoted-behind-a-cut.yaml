protocol: raft-service
nodes: 5
seed: 8
duration: 1200ms
settings: {firstTimeouts: {A: 50ms}, voters: [A,B,C], reads: log}
events:
  - {at: 100ms, propose: learner D, to: A}
  - {at: 150ms, propose: learner E, to: A}
  - {at: 250ms, partition: [[A,D,E],[B,C]]}
  - {at: 260ms, propose: promote D, to: A}
  - {at: 270ms, propose: "x=1", to: A}
  - {at: 700ms, propose: "x=2", to: leader}
  - {at: 750ms, crash: E}
  - {at: 900ms, heal: all}
