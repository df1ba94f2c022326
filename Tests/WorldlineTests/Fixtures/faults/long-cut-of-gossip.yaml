protocol: gossip
nodes: 20
duration: 3min
settings: {mode: events}
events:
  - {at: 0ms, partition: [[K, L, M, N, O, P, Q, R, S, T], [others]]}
  - {at: 2min, heal: all}
