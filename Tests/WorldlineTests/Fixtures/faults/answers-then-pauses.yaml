protocol: raft
nodes: 3
duration: 600ms
settings: {firstTimeouts: {A: 100ms}}
network: {latency: 5ms, links: [{from: C, to: A, latency: 40ms}]}
events:
  - {at: 300ms, propose: "x=1", to: A}
  - {at: 307ms, pause: C}
  - {at: 400ms, resume: C}
