protocol: raft-service
nodes: 6
duration: 2500ms
settings: {firstTimeouts: {A: 50ms}, voters: [A,B,C], learners: [D,E,F], checkQuorum: on}
clients: [{name: c1, asks: ["x={n}"], after: 60ms}]
events:
  - {at: 400ms, partition: [[A,D,E,F],[B,C]]}
  - {at: 420ms, propose: promote D, to: A}
  - {at: 1200ms, heal: all}
  - {at: 1700ms, crash: D}
  - {at: 1700ms, crash: E}
  - {at: 1750ms, crash: F}
