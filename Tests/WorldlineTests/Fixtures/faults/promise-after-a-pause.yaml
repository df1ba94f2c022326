protocol: multi-paxos
nodes: 5
seed: 15
duration: 1500ms
network: {loss: 4%}
settings: {firstTimeouts: {A: 100ms}}
events:
  - {at: 200ms, propose: "x=1", to: A}
  - {at: 202ms, pause: A}
  - {at: 300ms, crash: E}
  - {at: 600ms, propose: "x=2", to: A}
  - {at: 650ms, partition: [[leader],[C,D]], oneWay: true}
  - {at: 660ms, propose: "x=3", to: leader}
  - {at: 800ms, resume: A}
  - {at: 1200ms, restart: E}
