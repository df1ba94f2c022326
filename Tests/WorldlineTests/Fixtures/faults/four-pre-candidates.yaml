protocol: raft-service
nodes: 7
duration: 2s
settings: {preVote: on, electionTimeout: 150ms..160ms, voters: [A,B,C,D,E], learners: [F,G]}
network: {loss: 10%}
events:
  - {at: 800ms, crash: leader}
