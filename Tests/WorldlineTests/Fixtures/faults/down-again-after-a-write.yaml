protocol: quorum-store
nodes: 3
seed: 1
duration: 1300ms
events:
  - {at: 10ms, propose: "x=1", to: A}
  - {at: 200ms, crash: B}
  - {at: 400ms, restart: B}
  - {at: 600ms, crash: B}
