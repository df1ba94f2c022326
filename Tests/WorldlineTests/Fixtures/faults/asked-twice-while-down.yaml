protocol: quorum-store
nodes: 3
seed: 1
duration: 1500ms
events:
  - {at: 10ms, propose: "x=1", to: A}
  - {at: 200ms, crash: B}
  - {at: 400ms, propose: "x=2", to: B}
  - {at: 600ms, propose: "x=3", to: B}
  - {at: 800ms, restart: B}
