protocol: raft
nodes: [A,B,C]
seed: 1
duration: 12s
events:
  - {at: 1s, crash: leader}
  - {at: 1500ms, restart: A}
  - {at: 1500ms, restart: B}
  - {at: 1500ms, restart: C}
  - {at: 2s, crash: leader}
  - {at: 2500ms, restart: A}
  - {at: 2500ms, restart: B}
  - {at: 2500ms, restart: C}
  - {at: 3s, crash: leader}
  - {at: 3500ms, restart: A}
  - {at: 3500ms, restart: B}
  - {at: 3500ms, restart: C}
  - {at: 4s, partition: [[A],[B],[C]]}
  - {at: 10s, heal: all}
