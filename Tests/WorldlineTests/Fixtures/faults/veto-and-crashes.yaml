protocol: two-phase-commit
nodes: [orders-db, stock-db, billing-db, ledger-db, txn-coord]
duration: 900ms
settings: {unwilling: [billing-db]}
events:
  - {at: 10ms, propose: order17, to: orders-db}
  - {at: 15ms, partition: [[ledger-db],[others]]}
  - {at: 40ms, crash: txn-coord}
  - {at: 45ms, crash: stock-db}
  - {at: 500ms, restart: stock-db}
