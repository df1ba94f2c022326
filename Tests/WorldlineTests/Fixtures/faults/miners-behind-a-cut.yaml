protocol: nakamoto
nodes: [pool-eu, pool-us, pool-cn, solo-1, solo-2, solo-3]
seed: 9
duration: 3s
network: {latency: 20ms..60ms, loss: 5%}
events:
  - {at: 500ms, partition: [[pool-eu, pool-us, solo-1],[others]]}
  - {at: 800ms, crash: solo-2}
  - {at: 1000ms, pause: pool-us}
  - {at: 1600ms, heal: all}
  - {at: 2000ms, resume: pool-us}
figure: chain
