protocol: raft-service
nodes: [A, B, C, D, E]
seed: 7
duration: 1500ms
settings:
  firstTimeouts: {A: 50ms, B: 400ms, C: 400ms, D: 400ms, E: 400ms}
  reads: log
events:
  - {at: 200ms, partition: [[A], [others]]}
  - {at: 210ms, propose: remove D, to: A}
  - {at: 900ms, heal: all}
