protocol: quorum-store
nodes: 5
duration: 1s
settings: {antiEntropy: 150ms..290ms}
events:
  - {at: 10ms, propose: "x=1", to: A}
  - {at: 100ms, crash: B}
  - {at: 100ms, crash: E}
  - {at: 150ms, propose: "x=2", to: A}
  - {at: 160ms, propose: "y=2", to: C}
  - {at: 300ms, restart: B}
  - {at: 300ms, restart: E}
  - {at: 310ms, propose: "get x", to: D}
  - {at: 320ms, propose: "get y", to: A}
figure: convergence
