protocol: raft
nodes: 5
duration: 3s
events:
  - {at: 600ms, partition: [[leader], [others]]}
  - {at: 1500ms, heal: all}
  - {at: 2s, crash: leader}
