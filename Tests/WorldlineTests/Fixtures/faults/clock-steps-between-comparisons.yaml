protocol: quorum-store
nodes: 5
duration: 1s
settings: {copies: 3, writes: 1, repair: off, antiEntropy: 100ms}
events:
  - {at: 1ms, partition: [[A,B],[C,D,E]]}
  - {at: 10ms, propose: "k0=0", to: A}
  - {at: 18ms, propose: "k1=1", to: B}
  - {at: 26ms, propose: "k2=2", to: C}
  - {at: 250ms, heal: all}
  - {at: 350ms, clockStep: -100ms, of: A}
