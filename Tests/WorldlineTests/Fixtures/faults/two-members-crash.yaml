protocol: swim
nodes: 6
duration: 4s
events:
  - {at: 500ms, crash: B}
  - {at: 2s, crash: E}
