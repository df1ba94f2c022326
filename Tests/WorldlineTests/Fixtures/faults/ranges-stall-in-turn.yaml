protocol: multi-raft
nodes: 6
seed: 19
duration: 2s
events:
  - {at: 400ms, crash: B}
  - {at: 500ms, partition: [[A,D],[others]]}
  - {at: 700ms, pause: E}
  - {at: 1200ms, resume: E}
  - {at: 1400ms, heal: all}
