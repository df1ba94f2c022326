protocol: bully
nodes: [oslo, bergen, paris, milan, porto, riga]
duration: 2s
events:
  - {at: 400ms, crash: riga}
  - {at: 520ms, crash: porto}
  - {at: 900ms, partition: [[oslo, bergen], [others]]}
  - {at: 1200ms, restart: riga}
