protocol: store
nodes: 5
duration: 3s
settings: {conflicts: lastWriterWins, preload: 100}
events:
  - {at: 20ms, propose: "user=ann", to: A}
  - {at: 400ms, partition: [[A,B], [C,D,E]]}
  - {at: 500ms, propose: "user=bob", to: A}
  - {at: 600ms, propose: "delete user", to: D}
  - {at: 650ms, propose: "delete k017", to: B}
  - {at: 700ms, propose: "k042=new", to: E}
  - {at: 750ms, pause: C}
  - {at: 800ms, note: "backup starts", of: D}
  - {at: 1.2s, heal: all}
  - {at: 1.8s, resume: C}
figure: convergence
