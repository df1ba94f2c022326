protocol: raft-service
nodes: [etcd-1, etcd-2, etcd-3, etcd-4, etcd-5]
duration: 2200ms
settings: {firstTimeouts: {etcd-1: 50ms}, voters: [etcd-1,etcd-2,etcd-3]}
events:
  - {at: 200ms, propose: learner etcd-4, to: leader}
  - {at: 400ms, propose: promote etcd-4, to: leader}
  - {at: 600ms, crash: etcd-2}
  - {at: 700ms, pause: etcd-3}
  - {at: 1200ms, resume: etcd-3}
  - {at: 1600ms, propose: remove etcd-2, to: leader}
clients:
  - {name: web, asks: ["x={n}", get x], after: 80ms, beside: etcd-1}
