protocol: quorum-store
nodes: 7
duration: 900ms
settings: {sloppy: on}
events:
  - {at: 10ms, propose: "x=1", to: D}
  - {at: 15ms, propose: "y=1", to: B}
  - {at: 60ms, partition: [[A, C, G], [others]]}
  - {at: 80ms, propose: "get x", to: A}
  - {at: 180ms, propose: "x=2", to: A}
  - {at: 200ms, propose: "x=3", to: D}
  - {at: 270ms, propose: "get x", to: A}
  - {at: 320ms, propose: "get y", to: G}
  - {at: 490ms, heal: all}
  - {at: 500ms, propose: "get x", to: F}
  - {at: 720ms, propose: "get x", to: D}
