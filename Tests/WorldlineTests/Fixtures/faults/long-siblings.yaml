protocol: store
nodes: [10.0.1.11, 10.0.1.12, 10.0.2.11, 10.0.2.12, 10.0.3.11, 10.0.3.12]
seed: 2
duration: 3s
events:
  - {at: 20ms, propose: "add cart milk", to: 10.0.1.11}
  - {at: 400ms, partition: [[10.0.1.11, 10.0.2.11], [10.0.1.12, 10.0.3.11], [others]]}
  - {at: 450ms, propose: "owner=alice@example.com", to: 10.0.1.11}
  - {at: 470ms, propose: "owner=alice@example.org", to: 10.0.1.12}
  - {at: 490ms, propose: "owner=bob@example.com", to: 10.0.3.12}
  - {at: 500ms, crash: 10.0.3.12}
  - {at: 600ms, propose: "add cart tea", to: 10.0.2.12}
  - {at: 700ms, propose: "remove cart milk", to: 10.0.3.11}
  - {at: 1s, pause: 10.0.2.11}
  - {at: 1.2s, heal: all}
  - {at: 1.5s, wipe: 10.0.3.12}
  - {at: 1.6s, restart: 10.0.3.12}
  - {at: 2s, resume: stopped}
figure: convergence
