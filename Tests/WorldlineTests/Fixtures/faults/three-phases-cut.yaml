protocol: three-phase-commit
nodes: 6
duration: 1s
network: {rules: [drop every preCommit from A to D, drop every preCommit from A to E, drop every preCommit from A to F]}
events:
  - {at: 10ms, propose: "t1", to: A}
  - {at: 50ms, partition: [[A,B,C],[D,E,F]]}
  - {at: 60ms, crash: A}
  - {at: 600ms, heal: all}
  - {at: 700ms, restart: A}
