protocol: paxos
nodes: 5
duration: 24h
events:
  - {at: 1h, crash: D}
  - {at: 2h, crash: E}
  - {at: 6h, propose: x, to: A}
  - {at: 7h, restart: stopped}
  - {at: 7h, note: "rack is powered again", of: E}
  - {at: 23h, propose: "y", to: E}
