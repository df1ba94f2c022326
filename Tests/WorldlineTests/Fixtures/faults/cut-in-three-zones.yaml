protocol: raft
nodes: [frankfurt-core, dublin-edge, london-main, virginia-east, oregon-west, tokyo-north, sydney-south]
duration: 2s
events:
  - {at: 700ms, partition: [[frankfurt-core, dublin-edge, london-main], [others]]}
  - {at: 1400ms, heal: all}
