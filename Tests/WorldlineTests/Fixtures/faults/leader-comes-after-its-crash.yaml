protocol: raft
nodes: [etcd-0.etcd.prod-eu-west-1.svc.cluster.local, etcd-1.etcd.prod-eu-west-1.svc.cluster.local, etcd-0.etcd.prod-us-east-1.svc.cluster.local, etcd-1.etcd.prod-us-east-1.svc.cluster.local, etcd-0.etcd.prod-ap-south-1.svc.cluster.local]
duration: 4s
clients:
  - {name: checkout-service, asks: ["x={n}", get x], after: 100ms}
events:
  - {at: 1s, crash: leader}
  - {at: 2s, restart: stopped}
  - {at: 2.5s, partition: [[leader], [others]]}
  - {at: 3.2s, heal: all}
