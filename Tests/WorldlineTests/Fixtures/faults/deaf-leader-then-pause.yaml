protocol: raft
nodes: [web1, web2, web3, web4, web5, web6, web7]
duration: 3s
network:
  rules:
    - drop every message to web1 sent 600ms..1400ms
settings: {firstTimeouts: {web1: 50ms}}
clients:
  - {name: app, asks: ["x={n}"], after: 100ms, start: 200ms}
events:
  - {at: 800ms, crash: web4}
  - {at: 1800ms, pause: web1}
  - {at: 2000ms, restart: web4}
  - {at: 2400ms, resume: web1}
