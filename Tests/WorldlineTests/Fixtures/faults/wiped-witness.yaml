protocol: raft-service
nodes: 5
duration: 900ms
settings: {firstTimeouts: {A: 50ms}, voters: [A,B,C], learners: [D,E]}
network: {links: [{between: [A,C], latency: 20ms}]}
events:
  - {at: 160ms, propose: x=1, to: A}
  - {at: 250ms, crash: B}
  - {at: 260ms, wipe: B}
  - {at: 270ms, crash: A}
  - {at: 350ms, restart: B}
