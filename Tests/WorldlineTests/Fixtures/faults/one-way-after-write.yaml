protocol: raft
nodes: 5
duration: 400ms
settings: {firstTimeouts: {A: 100ms}}
events:
  - {at: 200ms, partition: [[A],[others]], oneWay: true}
  - {at: 190ms, propose: x=1, to: A}
  - {at: 300ms, heal: all}
