protocol: raft
nodes: 7
duration: 2s
settings: {firstTimeouts: {A: 100ms}}
events:
  - {at: 300ms, crash: B}
  - {at: 350ms, pause: C}
  - {at: 500ms, partition: [[A,B,C,D],[others]]}
  - {at: 600ms, propose: x=1, to: A}
  - {at: 700ms, partition: [[D],[others]]}
  - {at: 1s, heal: first}
  - {at: 1200ms, resume: C}
  - {at: 1500ms, heal: all}
