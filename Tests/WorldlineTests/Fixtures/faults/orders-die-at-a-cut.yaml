protocol: byzantine-generals
nodes: 5
seed: 3
duration: 200ms

events:
  - {at: 2ms, partition: [[A,B],[C,D,E]]}
  - {at: 40ms, heal: all}
