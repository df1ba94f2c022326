title: Checkout transaction 8841
protocol: two-phase-commit
nodes: [checkout-coordinator, payments-ledger, inventory-warehouse-eu, inventory-warehouse-us, shipping-labels, loyalty-points, fraud-screening]
seed: 3
duration: 3min
events:
 - {at: 10s, propose: "order-8841", to: checkout-coordinator}
 - {at: 10018ms, pause: loyalty-points}
 - {at: 10031ms, crash: checkout-coordinator}
 - {at: 20s, partition: [[payments-ledger, shipping-labels],[others]]}
 - {at: 30s, note: "locks pile up", of: payments-ledger}
 - {at: 60s, restart: checkout-coordinator}
 - {at: 90s, heal: all}
 - {at: 120s, resume: loyalty-points}
