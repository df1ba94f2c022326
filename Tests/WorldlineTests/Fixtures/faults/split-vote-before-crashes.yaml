protocol: raft-service
nodes: [db-0, db-1, db-2, db-3, db-4, db-5, db-6, db-7, db-8]
seed: 198
duration: 2000ms
events:
  - {at: 463ms, crash: db-4}
  - {at: 606ms, propose: x=1, to: leader}
  - {at: 804ms, crash: db-0}
  - {at: 936ms, restart: db-4}
  - {at: 1200ms, restart: db-0}
  - {at: 1379ms, propose: x=2, to: leader}
