title: Cache invalidation
protocol: gossip
nodes: [cache-fra-01.example.net, cache-fra-02.example.net, cache-fra-03.example.net, cache-fra-04.example.net, cache-fra-05.example.net, cache-fra-06.example.net, cache-ams-01.example.net, cache-ams-02.example.net, cache-ams-03.example.net, cache-ams-04.example.net, cache-ams-05.example.net, cache-ams-06.example.net, cache-lon-01.example.net, cache-lon-02.example.net, cache-lon-03.example.net, cache-lon-04.example.net, cache-lon-05.example.net, cache-lon-06.example.net, cache-nyc-01.example.net, cache-nyc-02.example.net, cache-nyc-03.example.net, cache-nyc-04.example.net, cache-nyc-05.example.net, cache-nyc-06.example.net]
seed: 733
duration: 4s
network: {loss: 10%}
settings: {strategy: push-pull, topology: grid, source: cache-ams-03.example.net}
events:
 - {at: 150ms, crash: cache-lon-04.example.net}
 - {at: 250ms, crash: cache-fra-01.example.net}
 - {at: 300ms, note: purge seen}
 - {at: 1500ms, restart: cache-lon-04.example.net}
figure: spread
