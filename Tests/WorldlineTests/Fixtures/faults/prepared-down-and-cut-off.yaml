protocol: two-phase-commit
nodes: [node1, node2, node3, node4, node5, node6]
seed: 22
duration: 200ms
events:
  - {at: 5ms, propose: x=1, to: node1}
  - {at: 13ms, crash: node1}
  - {at: 19ms, restart: node1}
  - {at: 30ms, crash: node2}
  - {at: 46ms, partition: [[node5], [others]]}
  - {at: 64ms, heal: all}
