protocol: pbft
nodes: 7
duration: 30min
events:
  - {at: 1min, propose: x=1, to: A}
  - {at: 5min, crash: A}
  - {at: 20min, propose: y=2, to: C}
  - {at: 25min, restart: A}
