protocol: gossip
nodes: 9
duration: 3s
figure: spread
network: {loss: 10%}
settings: {topology: grid, strategy: push-pull}
events:
  - {at: 250ms, crash: A}
  - {at: 100ms, pause: E}
  - {at: 50ms, partition: [[others],[G,H,I]], oneWay: true}
  - {at: 1s, resume: E}
  - {at: 1500ms, heal: all}
