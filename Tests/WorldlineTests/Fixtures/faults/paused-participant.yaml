protocol: two-phase-commit
nodes: [A,B,C,D,E,TM]
duration: 1s
events:
  - {at: 10ms, propose: t, to: A}
  - {at: 15ms, partition: [[D],[TM]], oneWay: true}
  - {at: 70ms, partition: [[A,B],[others]]}
  - {at: 80ms, pause: E}
  - {at: 300ms, crash: TM}
