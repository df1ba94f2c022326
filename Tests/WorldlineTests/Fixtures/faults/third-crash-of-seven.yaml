protocol: pbft
nodes: 7
duration: 3s
events:
  - {at: 10ms, propose: x=1, to: A}
  - {at: 100ms, crash: E}
  - {at: 100ms, crash: F}
  - {at: 150ms, crash: G}
  - {at: 200ms, propose: y=2, to: A}
  - {at: 1s, restart: G}
