protocol: zab-ensemble
nodes: [oslo, lima, kyoto, cairo, perth]
seed: 20239
duration: 1500ms
events:
  - {at: 763ms, propose: "x=1", to: kyoto}
  - {at: 563ms, propose: "x=2", to: lima}
  - {at: 473ms, propose: "x=3", to: lima}
  - {at: 539ms, crash: leader}
  - {at: 617ms, partition: [[leader], [others]]}
  - {at: 677ms, heal: all}
  - {at: 653ms, crash: kyoto}
  - {at: 964ms, restart: stopped}
  - {at: 919ms, note: "pager goes off"}
