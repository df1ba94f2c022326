protocol: raft
nodes: [A, B, C]
seed: 7
duration: 3s
settings:
  firstTimeouts: {A: 150ms, B: 200ms..300ms, C: 200ms..300ms}
events:
  - {at: 350ms, partition: [[A, B], [C]]}
  - {at: 800ms, heal: all}
  - {when: a node becomes leader (2nd), after: 120ms, stop: run}
