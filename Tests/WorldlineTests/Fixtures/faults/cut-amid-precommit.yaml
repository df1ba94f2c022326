protocol: three-phase-commit
nodes: [coord, orders, stock, billing, ship]
duration: 900ms
events:
  - {at: 10ms, propose: checkout, to: coord}
  - {at: 37ms, partition: [[coord, orders], [others]]}
  - {at: 60ms, crash: stock}
  - {at: 500ms, heal: all}
  - {at: 600ms, restart: stock}
  # With a note the picture has no ribbons of outcomes, as when the fault was found.
  - {at: 11ms, note: asked}
