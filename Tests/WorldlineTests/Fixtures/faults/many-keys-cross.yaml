protocol: store
nodes: [frankfurt-replica-01, frankfurt-replica-02]
seed: 3
duration: 1s
settings: {preload: 100, treeDepth: 5, quietUntil: 60ms, exchangeEvery: 300ms}
figure: merkle
events:
  - {at: 10ms, propose: "customer-profile-0000=v0", to: frankfurt-replica-01}
  - {at: 11ms, propose: "customer-profile-0001=v1", to: frankfurt-replica-02}
  - {at: 12ms, propose: "customer-profile-0002=v2", to: frankfurt-replica-01}
  - {at: 13ms, propose: "customer-profile-0003=v3", to: frankfurt-replica-02}
  - {at: 14ms, propose: "customer-profile-0004=v4", to: frankfurt-replica-01}
  - {at: 15ms, propose: "customer-profile-0005=v5", to: frankfurt-replica-02}
  - {at: 16ms, propose: "customer-profile-0006=v6", to: frankfurt-replica-01}
  - {at: 17ms, propose: "customer-profile-0007=v7", to: frankfurt-replica-02}
  - {at: 18ms, propose: "customer-profile-0008=v8", to: frankfurt-replica-01}
  - {at: 19ms, propose: "customer-profile-0009=v9", to: frankfurt-replica-02}
  - {at: 20ms, propose: "customer-profile-0010=v10", to: frankfurt-replica-01}
  - {at: 21ms, propose: "customer-profile-0011=v11", to: frankfurt-replica-02}
  - {at: 22ms, propose: "customer-profile-0012=v12", to: frankfurt-replica-01}
  - {at: 23ms, propose: "customer-profile-0013=v13", to: frankfurt-replica-02}
  - {at: 24ms, propose: "customer-profile-0014=v14", to: frankfurt-replica-01}
  - {at: 25ms, propose: "customer-profile-0015=v15", to: frankfurt-replica-02}
  - {at: 26ms, propose: "customer-profile-0016=v16", to: frankfurt-replica-01}
  - {at: 27ms, propose: "customer-profile-0017=v17", to: frankfurt-replica-02}
  - {at: 28ms, propose: "customer-profile-0018=v18", to: frankfurt-replica-01}
  - {at: 29ms, propose: "customer-profile-0019=v19", to: frankfurt-replica-02}
  - {at: 30ms, propose: "customer-profile-0020=v20", to: frankfurt-replica-01}
  - {at: 31ms, propose: "customer-profile-0021=v21", to: frankfurt-replica-02}
  - {at: 32ms, propose: "customer-profile-0022=v22", to: frankfurt-replica-01}
  - {at: 33ms, propose: "customer-profile-0023=v23", to: frankfurt-replica-02}
