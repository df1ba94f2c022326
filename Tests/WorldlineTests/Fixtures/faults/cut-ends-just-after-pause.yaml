protocol: failure-detector
nodes: [A, B]
duration: 3s
settings: {detector: timeout}
events:
  - {at: 200ms, pause: A}
  - {at: 280ms, partition: [[A],[B]]}
  - {at: 2490ms, resume: A}
  - {at: 2500ms, heal: all}
