protocol: raft
nodes: [A,B,C,D,E]
seed: 3
duration: 1500ms
events:
  - {at: 500ms, propose: "x=1", to: leader}
  - {at: 512ms, partition: [[A],[C,D]], oneWay: true}
