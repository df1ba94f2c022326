protocol: raft
nodes: [oslo, lima, kyoto, cairo, perth, quito, delhi, paris]
seed: 21
duration: 3000ms
events:
  - {at: 571ms, propose: "x=1", to: paris}
  - {at: 1177ms, propose: "x=2", to: kyoto}
  - {at: 479ms, crash: leader}
  - {at: 520ms, restart: stopped}
  - {at: 674ms, crash: leader}
  - {at: 970ms, partition: [[leader], [others]]}
  - {at: 1388ms, heal: all}
