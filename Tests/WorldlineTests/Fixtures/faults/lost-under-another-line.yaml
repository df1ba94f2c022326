protocol: three-phase-commit
nodes: [coord, pg-1, pg-2, pg-3, pg-4]
seed: 51
duration: 2s
network: {loss: 8%}
events:
  - {at: 10ms, propose: "pay", to: coord}
  - {at: 36ms, partition: [[coord, pg-1],[others]]}
  - {at: 50ms, crash: pg-3}
  - {at: 700ms, heal: all}
  - {at: 900ms, restart: pg-3}
