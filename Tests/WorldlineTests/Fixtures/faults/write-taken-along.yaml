protocol: store
nodes: 9
duration: 2s
settings: {preload: 100}
events:
  - {at: 20ms, propose: "x=1", to: A}
  - {at: 400ms, partition: [[A,B,C],[D,E,F],[G,H,I]]}
  - {at: 500ms, propose: "x=2", to: A}
  - {at: 520ms, propose: "x=3", to: D}
  - {at: 540ms, propose: "z=1", to: I}
  - {at: 541ms, crash: I}
  - {at: 560ms, propose: "w=3", to: E}
  - {at: 1s, heal: all}
