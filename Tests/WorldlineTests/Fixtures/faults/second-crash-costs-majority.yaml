protocol: zab-ensemble
nodes: [node1, node2, node3, node4, node5, node6, node7, node8, node9]
seed: 124
duration: 2000ms
events:
  - {at: 464ms, crash: node5}
  - {at: 521ms, propose: x=1, to: leader}
  - {at: 867ms, restart: node5}
  - {at: 1037ms, crash: node6}
  - {at: 1370ms, partition: [[node1, node4, node2, node9], [others]]}
  - {at: 1816ms, heal: all}
