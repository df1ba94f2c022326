title: Lecture 7
protocol: paxos
nodes: [oslo, paris, tokyo, lima, cairo, sydney, denver]
duration: 2s
events:
  - {at: 400ms, crash: oslo}
  - {at: 700ms, partition: [[paris, tokyo], [others]]}
  - {at: 1000ms, restart: oslo}
  - {at: 1400ms, heal: all}
  - {at: 900ms, note: pager fires}
  - {at: 720ms, propose: "red", to: paris}
  - {at: 1100ms, propose: "blue", to: lima}
