protocol: raft-service
nodes: 5
duration: 1500ms
settings: {firstTimeouts: {A: 50ms}, voters: [A,B,C]}
events:
  - {at: 130ms, propose: voters A D E, to: A}
  - {at: 140ms, crash: A}
  - {at: 900ms, restart: A}
  - {at: 1200ms, propose: "x=1", to: leader}
