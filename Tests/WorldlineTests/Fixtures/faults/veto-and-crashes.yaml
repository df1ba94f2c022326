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
  # With a note the picture has no ribbons of outcomes, as when the fault was found.
  - {at: 11ms, note: asked}
