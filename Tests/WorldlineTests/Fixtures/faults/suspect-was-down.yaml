protocol: failure-detector
nodes: [A, B]
duration: 1500ms
settings: {detector: timeout}
events:
  - {at: 200ms, crash: A}
  - {at: 310ms, restart: A}
