protocol: quorum-store
nodes: 5
duration: 1500ms
settings: {copies: 5, writes: 1, repair: off, antiEntropy: 200ms..300ms}
events:
  - {at: 1ms, partition: [[A,B],[C,D,E]]}
  - {at: 10ms, propose: "k0=0", to: A}
  - {at: 18ms, propose: "k1=1", to: B}
  - {at: 26ms, propose: "k2=2", to: C}
  - {at: 34ms, propose: "k3=3", to: D}
  - {at: 42ms, propose: "k4=4", to: E}
  - {at: 50ms, propose: "k5=5", to: A}
  - {at: 58ms, propose: "k6=6", to: B}
  - {at: 66ms, propose: "k7=7", to: C}
  - {at: 74ms, propose: "k8=8", to: D}
  - {at: 82ms, propose: "k9=9", to: E}
  - {at: 90ms, propose: "k10=10", to: A}
  - {at: 98ms, propose: "k11=11", to: B}
  - {at: 106ms, propose: "k12=12", to: C}
  - {at: 114ms, propose: "k13=13", to: D}
  - {at: 122ms, propose: "k0=14", to: E}
  - {at: 130ms, propose: "k1=15", to: A}
  - {at: 138ms, propose: "k2=16", to: B}
  - {at: 146ms, propose: "k3=17", to: C}
  - {at: 154ms, propose: "k4=18", to: D}
  - {at: 162ms, propose: "k5=19", to: E}
  - {at: 400ms, heal: all}
