protocol: store
nodes: 80
seed: 4
duration: 3s
settings: {exchangeEvery: 100ms, conflicts: lastWriterWins, comparison: digests}
events:
  - {at: 20ms, propose: "x=1", to: "0"}
  - {at: 600ms, partition: [["0","1","2","3","4","5","6","7","8","9"], [others]]}
  - {at: 650ms, propose: "x=2", to: "1"}
  - {at: 700ms, propose: "x=3", to: "50"}
  - {at: 720ms, propose: "y=7", to: "51"}
  - {at: 750ms, crash: "30"}
  - {at: 1.4s, heal: all}
  - {at: 1.5s, propose: "delete y", to: "60"}
figure: convergence
