protocol: nakamoto
nodes: 6
seed: 3
duration: 1500ms

events:
  - {at: 200ms, partition: [[A,B],[C,D,E,F]]}
  - {at: 500ms, crash: C}
  - {at: 900ms, heal: all}
