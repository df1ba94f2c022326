protocol: lease-lock
nodes: [A,B,C,D,etcd]
seed: 16
duration: 70s
settings: {leaseDuration: 15s, renewDeadline: 10s, retryPeriod: 2s}
events:
  - {at: 7s, pause: leader}
  - {at: 30s, resume: stopped}
  - {at: 40s, crash: etcd}
  - {at: 40s, crash: C}
  - {at: 55s, restart: stopped}
