title: Fork
protocol: nakamoto
nodes: [pool-frankfurt, pool-virginia, pool-singapore, pool-tokyo, pool-sydney, pool-london]
seed: 19
duration: 3s
events:
  - {at: 500ms, partition: [[pool-frankfurt, pool-london], [others]]}
  - {at: 700ms, crash: pool-tokyo}
  - {at: 900ms, note: "exchange halts"}
  - {at: 1800ms, heal: all}
  - {at: 2200ms, restart: stopped}
