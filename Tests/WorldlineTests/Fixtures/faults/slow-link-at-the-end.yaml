protocol: raft
nodes: 3
duration: 520ms
settings: {firstTimeouts: {A: 150ms}}
network: {latency: 5ms, links: [{between: [A, C], latency: 75ms}]}
events:
  - {at: 400ms, propose: x, to: A}
