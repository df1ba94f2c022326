protocol: failure-detector
nodes: [A, B]
duration: 3s
settings: {detector: timeout}
events:
  - {at: 200ms, partition: [[A],[B]]}
  - {at: 280ms, pause: A}
  - {at: 380ms, resume: A}
  - {at: 2500ms, heal: all}
