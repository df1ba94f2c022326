protocol: paxos
nodes: 7
seed: 4242
duration: 2s
network: {loss: 15%}
events:
  - {at: 10ms, propose: "red", to: A}
  - {when: A becomes leader, after: 8ms, crash: A}
  - {at: 100ms, propose: "blue", to: G}
  - {at: 105ms, propose: "green", to: D}
  - {at: 130ms, partition: [[B,C,G],[others]]}
  - {at: 600ms, heal: all}
