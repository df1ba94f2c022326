title: Lecture 7
protocol: gossip
nodes: [oslo, paris, tokyo, lima, cairo, sydney, denver]
duration: 2s
settings: {strategy: push, fanout: 1}
events:
  - {at: 400ms, crash: oslo}
  - {at: 700ms, partition: [[paris, tokyo], [others]]}
  - {at: 1000ms, restart: oslo}
  - {at: 1400ms, heal: all}
  - {at: 900ms, note: pager fires}
