protocol: raft
nodes: 6
seed: 41
duration: 1500ms
settings: {firstTimeouts: {A: 100ms}}
events:
  - {at: 200ms, partition: [[A],[B,C,D]]}
  - {at: 210ms, propose: "x=1", to: A}
  - {at: 220ms, partition: [[B],[E,F]], oneWay: true}
  - {at: 700ms, propose: "x=2", to: leader}
  - {at: 1000ms, heal: all}
