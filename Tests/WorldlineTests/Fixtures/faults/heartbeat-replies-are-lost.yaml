protocol: raft
nodes: 5
duration: 4s
settings: {firstTimeouts: {A: 100ms}}
network:
  rules: [drop every heartbeat reply sent 1s..3s]
events:
  - {at: 1.7s, propose: x=1, to: A}
  - {at: 2.4s, propose: x=2, to: A}
