protocol: raft
nodes: [etcd-a1, etcd-a2, etcd-b1, etcd-b2, etcd-c1]
seed: 11
duration: 3s
network: {latency: 5ms..20ms, loss: 3%}
clients:
  - {name: c1, asks: ["x={n}", get x], beside: etcd-a1, after: 200ms, start: 400ms}
  - {name: c2, asks: [get x, "x={n}"], after: 250ms, start: 420ms}
events:
  - {at: 700ms, pause: leader}
  - {at: 900ms, partition: [[etcd-a1, etcd-a2],[others]]}
  - {at: 1200ms, resume: stopped}
  - {at: 1500ms, crash: leader}
  - {at: 1900ms, heal: all}
  - {at: 2400ms, restart: stopped}
