title: Carts
protocol: store
nodes: [berlin, paris, tokyo, oslo, lima, cairo]
duration: 4s
settings: {exchangeEvery: 150ms, conflicts: lastWriterWins}
events:
 - {at: 20ms, propose: "user=alexander-the-first", to: berlin}
 - {at: 30ms, propose: "y=1", to: oslo}
 - {at: 600ms, partition: [[berlin, paris],[others]]}
 - {at: 700ms, propose: "user=alexander-the-second", to: berlin}
 - {at: 750ms, propose: "user=alexander-the-third", to: lima}
 - {at: 800ms, propose: "delete y", to: paris}
 - {at: 1s, propose: "z=9", to: cairo}
 - {at: 1001ms, crash: cairo}
 - {at: 1.5s, heal: all}
 - {at: 1.6s, note: hello}
figure: convergence
