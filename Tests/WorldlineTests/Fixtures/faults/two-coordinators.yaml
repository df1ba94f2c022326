protocol: bully
nodes: 4
duration: 1s
events: [{at: 200ms, partition: [[D],[C]], oneWay: true},{at: 700ms, heal: all}]
