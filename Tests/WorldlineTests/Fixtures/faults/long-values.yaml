protocol: store
nodes: 5
duration: 3s
settings: {conflicts: lastWriterWins}
events:
  - {at: 20ms, propose: "customer/eu-west/profile/0001=alice@example.org", to: A}
  - {at: 40ms, propose: "customer/eu-west/profile/0002=bob", to: B}
  - {at: 500ms, crash: E}
  - {at: 600ms, partition: [[A],[others]]}
  - {at: 700ms, propose: "customer/eu-west/profile/0001=carol@example.org", to: A}
  - {at: 750ms, propose: "customer/eu-west/profile/0001=dave", to: B}
  - {at: 800ms, propose: "delete customer/eu-west/profile/0002", to: C}
  - {at: 1200ms, heal: all}
  - {at: 2s, restart: E}
