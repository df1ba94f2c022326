protocol: raft-service
nodes: [paris, london, berlin, madrid, rome, oslo]
duration: 2s
settings: {firstTimeouts: {paris: 50ms}, voters: [paris, london, berlin]}
events:
  - {at: 200ms, propose: "x=1", to: paris}
  - {at: 300ms, propose: voters paris madrid rome oslo london, to: paris}
  - {at: 315ms, crash: paris}
  - {at: 400ms, partition: [[berlin], [others]]}
  - {at: 900ms, propose: "x=2", to: leader}
  - {at: 1100ms, restart: paris}
  - {at: 1400ms, heal: all}
  - {at: 1800ms, propose: get x, to: leader}
