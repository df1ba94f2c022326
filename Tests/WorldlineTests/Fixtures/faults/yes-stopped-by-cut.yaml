protocol: two-phase-commit
nodes: [orders-db, payments-db, inventory-db, shipping-db, ledger-db, coordinator]
seed: 3
duration: 2s
events:
  - {at: 10ms, propose: checkout, to: orders-db}
  - {at: 25ms, crash: ledger-db}
  - {at: 30ms, partition: [[payments-db],[others]]}
  - {at: 300ms, heal: all}
  - {at: 500ms, restart: ledger-db}
