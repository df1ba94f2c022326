protocol: omega-paxos
nodes: 3
duration: 500ms

events:
  - {at: 10ms, propose: "y", to: A}
  - {at: 10ms, propose: x, to: B}
  - {at: 12ms, pause: A}
  - {at: 300ms, resume: A}
