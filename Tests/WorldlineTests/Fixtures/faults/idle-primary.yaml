protocol: pbft
nodes: 5
duration: 4s
events:
  - {at: 1s, disk: slow by 1ms, of: leader}
  - {at: 1500ms, partition: [[A],[others]]}
  - {at: 2s, propose: x=1, to: B}
  - {at: 2s, propose: x=1, to: C}
  - {at: 2s, propose: x=1, to: D}
