protocol: lease-lock
nodes: 6
seed: 1
duration: 2750ms
events:
  - {at: 368ms, partition: [[E,F],[others]]}
  - {at: 746ms, heal: all}
  - {at: 576ms, crash: B}
