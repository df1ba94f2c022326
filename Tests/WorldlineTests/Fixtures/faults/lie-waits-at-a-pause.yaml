protocol: reliable-broadcast
nodes: 7
seed: 4
duration: 400ms
settings: {lies: {C: equivocate}}
events:
  - {at: 8ms, crash: G}
  - {at: 12ms, pause: B}
  - {at: 90ms, resume: B}
  - {at: 20ms, partition: [[E],[others]]}
  - {at: 70ms, heal: all}
  - {at: 1ms, propose: x=1, to: A}
