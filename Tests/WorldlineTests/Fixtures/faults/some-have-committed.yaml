protocol: two-phase-commit
nodes: [A,B,C,D,TM]
duration: 1500ms
events:
  - {at: 10ms, propose: "t1", to: A}
  - {when: TM decides, partition: [[A,B],[C,D,TM]]}
  - {at: 200ms, crash: TM}
  - {at: 600ms, heal: all}
  - {at: 1000ms, restart: TM}
