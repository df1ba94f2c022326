title: Lunch
protocol: two-phase-commit
nodes: [orders, payments, inventory, shipping, coordinator]
duration: 1s
events:
 - {at: 10ms, propose: transfer, to: orders}
 - {at: 15ms, note: "first remark"}
 - {at: 15ms, note: "second remark at the same instant", of: payments}
 - {at: 22ms, crash: inventory}
 - {at: 900ms, note: "late remark, long after all is over"}
