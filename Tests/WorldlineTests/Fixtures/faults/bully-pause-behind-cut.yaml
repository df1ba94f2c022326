protocol: bully
nodes: [oslo, bergen, paris, milan, porto]
duration: 2s
seed: 3
events:
  - {at: 500ms, partition: [[leader], [others]], oneWay: true}
  - {at: 1000ms, pause: leader}
  - {at: 1200ms, heal: all}
  - {at: 1600ms, resume: stopped}
