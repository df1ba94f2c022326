protocol: zab-ensemble
nodes: 6
seed: 213
duration: 3000ms
events:
  - {at: 406ms, partition: [[leader], [others]]}
  - {at: 616ms, heal: all}
  - {at: 617ms, pause: leader}
  - {at: 994ms, resume: stopped}
