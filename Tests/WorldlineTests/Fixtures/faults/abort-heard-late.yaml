protocol: two-phase-commit
nodes: [orders, stock, billing, ship, coord]
duration: 1200ms
events:
  - {at: 10ms, propose: checkout, to: orders}
  - {when: coord decides, after: 1ms, crash: coord}
  - {at: 38ms, partition: [[billing, ship], [others]]}
  - {at: 500ms, heal: all}
  - {at: 800ms, restart: coord}
