protocol: flexible-paxos
nodes: 7
seed: 5
duration: 2s
events:
  - {at: 10ms, propose: red, to: A}
  - {at: 25ms, propose: blue, to: G}
  - {at: 35ms, partition: [[A, B, C], [others]]}
  - {at: 50ms, crash: D}
  - {at: 600ms, heal: all}
  - {at: 900ms, restart: D}
