protocol: raft
nodes: 3
duration: 4s
settings: {firstTimeouts: {A: 100ms}, preVote: on}
network:
  links: [{between: [A, B], loss: 100%}]
events:
  - {at: 1s, partition: [[C],[A,B]]}
  - {at: 2s, heal: all}
