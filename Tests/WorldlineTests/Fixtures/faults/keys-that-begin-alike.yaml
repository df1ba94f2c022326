protocol: raft
nodes: 3
duration: 1s
settings: {firstTimeouts: {A: 50ms}}
events:
  - {at: 200ms, propose: "orders/eu/daily-limit-value=1", to: A}
  - {at: 400ms, propose: "orders/europe/daily-limit-value=1", to: A}
  - {at: 600ms, propose: "orders/europa/daily-limit-value=1", to: A}
