protocol: lease-lock
nodes: [A,B,C,D,etcd]
seed: 3
duration: 2500ms

events:
  - {at: 300ms, pause: leader}
  - {at: 1200ms, resume: stopped}
  - {at: 1500ms, crash: etcd}
  - {at: 2s, restart: etcd}
