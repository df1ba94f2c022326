protocol: store
nodes: [frankfurt, dublin, virginia, oregon, tokyo]
seed: 31
duration: 4s
events:
  - {at: 50ms, propose: "owner=alice", to: dublin}
  - {at: 80ms, propose: "plan=free", to: tokyo}
  - {at: 100ms, propose: "add cart milk", to: oregon}
  - {at: 700ms, partition: [[frankfurt, dublin], [others]]}
  - {at: 800ms, propose: "owner=bob", to: frankfurt}
  - {at: 900ms, propose: "owner=carol", to: oregon}
  - {at: 950ms, propose: "plan=premium", to: virginia}
  - {at: 1s, propose: "delete plan", to: dublin}
  - {at: 1.1s, propose: "remove cart milk", to: tokyo}
  - {at: 1.2s, crash: tokyo}
  - {at: 1.7s, heal: all}
  - {at: 2.3s, restart: tokyo}
  - {at: 2.9s, propose: "delete owner", to: virginia}
