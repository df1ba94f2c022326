protocol: multi-paxos
nodes: 9
seed: 209
duration: 1500ms
events:
  - {at: 393ms, crash: leader}
  - {at: 739ms, restart: stopped}
  - {at: 743ms, partition: [[E, B], [others]]}
  - {at: 1307ms, heal: all}
