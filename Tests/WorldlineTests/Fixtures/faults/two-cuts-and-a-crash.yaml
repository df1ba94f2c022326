protocol: raft
nodes: [etcd-1, etcd-2, etcd-3, etcd-4, etcd-5, etcd-6]
seed: 74242
duration: 1500ms
network: {latency: 5ms..15ms, loss: 1%}
events:
  - {at: 550ms, crash: etcd-1}
  - {at: 598ms, partition: [[leader], [others]]}
  - {at: 660ms, partition: [[etcd-3, etcd-1], [others]]}
  - {at: 792ms, propose: x=1, to: leader}
  - {at: 992ms, heal: all}
  - {at: 993ms, heal: all}
  - {at: 1213ms, restart: etcd-1}
