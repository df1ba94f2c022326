protocol: raft
nodes: 5
seed: 3
duration: 180s
settings:
  firstTimeouts: {A: 150ms, B: 250ms..300ms, C: 250ms..300ms, D: 250ms..300ms, E: 250ms..300ms}
events:
  - {at: 20s, partition: [[A, B], [C, D, E]]}
  - {at: 60s, partition: [[A, B, C], [D, E]]}
  - {at: 90s, heal: all}
  - {at: 150s, crash: leader}
