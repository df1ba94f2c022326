protocol: raft
nodes: [A,B,C,D,E]
seed: 3
duration: 1500ms
events:
  - {at: 500ms, propose: "x=1", to: leader}
  - {at: 501ms, partition: [[D,E],[others]]}
  - {at: 1200ms, heal: all}
settings: {preVote: on}
