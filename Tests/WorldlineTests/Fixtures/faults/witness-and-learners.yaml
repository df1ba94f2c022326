protocol: raft-service
nodes: 5
duration: 1500ms
settings: {firstTimeouts: {A: 50ms}, voters: [A,B,C], learners: [D,E], preVote: on, witnesses: [C]}

events:
  - {at: 200ms, partition: [[B],[others]]}
  - {at: 220ms, propose: x=1, to: A}
  - {at: 300ms, crash: A}
  - {at: 320ms, heal: all}
  - {at: 1100ms, restart: A}
