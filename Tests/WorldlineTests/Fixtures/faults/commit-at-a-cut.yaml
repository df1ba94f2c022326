protocol: two-phase-commit
nodes: [orders, billing, stock, shipping, ledger, TM]
seed: 9
duration: 1500ms
events:
  - {at: 10ms, propose: "pay", to: orders}
  - {when: TM decides, partition: [[stock, ledger],[others]]}
  - {when: TM decides, after: 1ms, crash: TM}
  - {at: 300ms, crash: billing}
