protocol: three-phase-commit
nodes: [TM, A, B, C, D, E, F, G, H]
seed: 2
duration: 500ms
events:
  - {at: 10ms, propose: transfer, to: TM}
  - {at: 50ms, partition: [[A, B], [others]]}
  - {at: 120ms, crash: H}
  # With a note the picture has no ribbons of outcomes, as when the fault was found.
  - {at: 11ms, note: asked}
