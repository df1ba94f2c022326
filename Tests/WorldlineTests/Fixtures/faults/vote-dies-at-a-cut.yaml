protocol: two-phase-commit
nodes: [orders-db, stock-db, billing-db, ledger-db, txn-coord]
duration: 1200ms
settings: {}
events:
  - {at: 10ms, propose: order17, to: orders-db}
  - {at: 38ms, partition: [[billing-db,ledger-db],[others]]}
  - {at: 55ms, crash: txn-coord}
  - {at: 200ms, crash: stock-db}
  - {at: 600ms, heal: all}
  - {at: 900ms, restart: stopped}
