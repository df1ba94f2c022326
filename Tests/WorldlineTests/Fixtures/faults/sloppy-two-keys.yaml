protocol: quorum-store
nodes: 6
duration: 1s
settings: {sloppy: on}
events:
  - {at: 10ms, propose: "x=1", to: A}
  - {at: 60ms, propose: "customer/eu-west/profile/0001=2", to: B}
  - {at: 120ms, propose: "get x", to: C}
  - {at: 200ms, partition: [[A,B,C],[D,E,F]]}
  - {at: 220ms, propose: "x=2", to: A}
  - {at: 350ms, propose: "get x", to: E}
  - {at: 450ms, propose: "x=3", to: E}
  - {at: 600ms, heal: all}
  - {at: 800ms, propose: "get x", to: F}
  - {at: 850ms, propose: "get customer/eu-west/profile/0001", to: F}
