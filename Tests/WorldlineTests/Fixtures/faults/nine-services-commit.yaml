protocol: two-phase-commit
nodes: [orders, payments, inventory, shipping, invoices, accounts, analytics, audit, coordinator]
duration: 1s
events:
  - {at: 10ms, propose: transfer, to: orders}
  - {when: every node decides, after: 10ms, stop: run}
