protocol: zab-ensemble
nodes: [A,B,C,D,E]
duration: 2s
events:
  - {at: 500ms, partition: [[leader],[others]]}
  - {at: 1400ms, heal: all}
