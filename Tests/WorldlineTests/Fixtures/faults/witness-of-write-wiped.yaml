protocol: quorum-store
nodes: 5
duration: 900ms
settings: {copies: 5, reads: 3, writes: 3}
events:
  - {at: 10ms, propose: "x=1", to: D}
  - {at: 60ms, partition: [[A, B], [others]]}
  - {at: 100ms, propose: "x=2", to: C}
  - {at: 150ms, propose: "x=9", to: A}
  - {at: 200ms, crash: C}
  - {at: 210ms, wipe: C}
  - {at: 220ms, restart: C}
  - {at: 300ms, heal: all}
  - {at: 310ms, partition: [[A, B, C], [others]]}
  - {at: 350ms, propose: "get x", to: A}
  - {at: 600ms, heal: all}
  - {at: 720ms, propose: "get x", to: D}
