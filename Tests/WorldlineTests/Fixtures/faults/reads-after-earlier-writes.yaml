protocol: quorum-store
nodes: [cass-1, cass-2, cass-3, cass-4, cass-5, cass-6, cass-7]
seed: 9
duration: 1s
settings: {copies: 5, reads: 3, writes: 3}
events:
  - {at: 10ms, propose: "x=1", to: cass-1}
  - {at: 60ms, propose: "y=1", to: cass-2}
  - {at: 100ms, crash: cass-3}
  - {at: 120ms, propose: "get x", to: cass-4}
  - {at: 200ms, partition: [[cass-1, cass-2], [others]]}
  - {at: 220ms, propose: "x=2", to: cass-5}
  - {at: 300ms, propose: "get y", to: cass-1}
  - {at: 400ms, heal: all}
  - {at: 450ms, restart: cass-3}
  - {at: 500ms, propose: "get x", to: cass-7}
  - {at: 600ms, propose: "get y", to: cass-6}
figure: quorums
