protocol: paxos
nodes: [A, B, C, D, E, F]
seed: 7025
duration: 1000ms
events:
  - {at: 10ms, propose: "v0", to: E}
  - {at: 18ms, partition: [[B], [others]]}
  - {at: 183ms, heal: all}
  - {at: 382ms, note: "pager goes off"}
