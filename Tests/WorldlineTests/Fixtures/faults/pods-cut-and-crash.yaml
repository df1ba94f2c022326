protocol: raft
nodes: [etcd-0.etcd.prod.svc.cluster.local, etcd-1.etcd.prod.svc.cluster.local, etcd-2.etcd.prod.svc.cluster.local, etcd-3.etcd.prod.svc.cluster.local, etcd-4.etcd.prod.svc.cluster.local]
duration: 3s
events:
  - {at: 600ms, partition: [[leader, follower 1], [others]]}
  - {at: 800ms, propose: "x=1", to: leader}
  - {at: 1500ms, heal: all}
  - {at: 2s, crash: leader}
