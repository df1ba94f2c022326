protocol: caspaxos
nodes: [db-0, db-1, db-2, db-3, db-4, db-5, db-6, db-7]
seed: 38
duration: 300ms
events:
  - {at: 5ms, propose: x=1, to: db-1}
  - {at: 10ms, crash: db-7}
  - {at: 25ms, restart: db-7}
  - {at: 45ms, crash: db-2}
  - {at: 63ms, restart: db-2}
