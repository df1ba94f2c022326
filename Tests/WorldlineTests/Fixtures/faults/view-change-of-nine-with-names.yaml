protocol: viewstamped
nodes: [etcd-1, etcd-2, etcd-3, etcd-4, etcd-5, etcd-6, etcd-7, etcd-8, etcd-9]
seed: 818
duration: 10000ms
events:
  - {at: 900ms, propose: "x=1", to: etcd-8}
  - {at: 562ms, crash: leader}
