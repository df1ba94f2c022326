protocol: paxos
nodes: 7
duration: 1s
events:
  - {at: 5ms, crash: G}
  - {at: 10ms, propose: x, to: A}
  - {at: 15ms, propose: "y", to: D}
  - {at: 40ms, pause: D}
  - {at: 200ms, resume: D}
  - {at: 210ms, note: "D wakes from GC", of: D}
