title: Edge caches
protocol: gossip
nodes: [oslo, rome, kyiv, bern, riga, paris, lyon, nice, bonn, graz, linz, wien, brno, cork, faro, gent, lodz, pisa, bari, umea]
duration: 4s
settings: {strategy: push-pull, topology: grid, source: nice}
events:
  - {at: 120ms, partition: [[oslo, rome, paris], [others]]}
  - {at: 1500ms, heal: all}
  - {at: 100ms, crash: umea}
  - {at: 2500ms, restart: umea}
