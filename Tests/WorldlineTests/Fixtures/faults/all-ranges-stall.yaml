protocol: multi-raft
nodes: 7
duration: 2500ms
settings: {ranges: 5, replicas: 5}
events:
  - {at: 600ms, pause: C}
  - {at: 700ms, partition: [[D,E],[A,B,F,G]], oneWay: true}
  - {at: 1200ms, crash: A}
  - {at: 1700ms, resume: C}
