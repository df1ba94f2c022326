protocol: viewstamped
nodes: 5
duration: 1500ms
clients: [{name: c1, asks: "x=1", count: 1, start: 100ms, tries: 5}]
events:
  - {at: 60ms, crash: A}
  - {at: 70ms, crash: B}
