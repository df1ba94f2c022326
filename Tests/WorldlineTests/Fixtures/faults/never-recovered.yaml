protocol: viewstamped
nodes: 3
duration: 2s
events:
 - {at: 100ms, crash: B}
 - {at: 100ms, crash: C}
 - {at: 600ms, restart: stopped}
 - {at: 800ms, propose: x=1, to: A}
