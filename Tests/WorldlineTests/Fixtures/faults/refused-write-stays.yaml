protocol: quorum-store
nodes: 5
duration: 700ms
settings: {copies: 5, reads: 1, writes: 5}
events:
  - {at: 10ms, propose: "x=1", to: D}
  - {at: 100ms, crash: E}
  - {at: 150ms, propose: "x=2", to: A}
  - {at: 250ms, propose: "get x", to: B}
  - {at: 400ms, restart: E}
  - {at: 450ms, propose: "get x", to: E}
