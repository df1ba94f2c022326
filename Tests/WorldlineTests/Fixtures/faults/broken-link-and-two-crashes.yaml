protocol: raft
nodes: 5
duration: 3s
settings: {firstTimeouts: {A: 100ms}}
network:
  links: [{from: B, to: A, loss: 100%}]
events:
  - {at: 800ms, crash: E}
  - {at: 1s, crash: D}
  - {at: 1.2s, propose: "x=1", to: leader}
