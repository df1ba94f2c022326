protocol: two-phase-commit
nodes: [A,B,C,D,E,TM]
duration: 1500ms
events:
  - {at: 10ms, propose: transfer, to: A}
  - {when: commit is sent, after: 1ms, partition: [[A,B],[others]]}
  - {when: commit is sent, after: 2ms, crash: TM}
  - {at: 600ms, heal: all}
  # With a note the picture has no ribbons of outcomes, as when the fault was found.
  - {at: 11ms, note: asked}
