title: Ring of data centres
protocol: gossip
nodes: [frankfurt-1, frankfurt-2, amsterdam, london, dublin, new-york, sao-paulo, singapore, tokyo]
seed: 3
duration: 10s
network: {loss: 0%}
settings: {topology: ring, strategy: push, fanout: 2, source: london}
events:
 - {at: 0ms, partition: [[london],[dublin]]}
 - {at: 300ms, note: "pager goes off", of: dublin}
figure: spread
