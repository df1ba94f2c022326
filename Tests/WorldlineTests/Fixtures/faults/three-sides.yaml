protocol: store
nodes: [frankfurt, dublin, virginia, oregon, singapore, sydney]
seed: 3
duration: 4s
network: {latency: 10ms..40ms, loss: 3%}
settings: {exchangeEvery: 200ms, treeDepth: 3, conflicts: lastWriterWins}
events:
  - {at: 20ms, propose: "owner=alice", to: frankfurt}
  - {at: 40ms, propose: "plan=free", to: oregon}
  - {at: 800ms, partition: [[frankfurt, dublin], [virginia, oregon], [singapore, sydney]]}
  - {at: 900ms, propose: "owner=bob", to: dublin}
  - {at: 950ms, propose: "owner=carol", to: virginia}
  - {at: 1s, propose: "owner=dave", to: sydney}
  - {at: 1.1s, propose: "delete plan", to: singapore}
  - {at: 1.2s, propose: "plan=pro", to: frankfurt}
  - {at: 1.3s, crash: oregon}
  - {at: 1.8s, heal: all}
  - {at: 2.6s, restart: oregon}
  - {at: 3s, propose: "delete owner", to: dublin}
figure: convergence
