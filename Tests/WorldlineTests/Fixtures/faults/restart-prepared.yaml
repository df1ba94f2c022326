protocol: two-phase-commit
nodes: [orders, billing, stock, shipping, mail, TM]
duration: 1s
events:
 - {at: 10ms, propose: transfer, to: orders}
 - {when: 1st commit is sent, after: 1ms, crash: stock}
 - {when: 1st commit is sent, after: 2ms, partition: [[mail],[others]]}
 - {at: 100ms, crash: TM}
 - {at: 400ms, restart: stock}
