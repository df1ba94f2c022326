protocol: zab-ensemble
nodes: 5
duration: 1500ms

events:
  - {at: 200ms, crash: leader}
  - {when: NEWEPOCH from D is sent, after: 1ms, crash: D}
