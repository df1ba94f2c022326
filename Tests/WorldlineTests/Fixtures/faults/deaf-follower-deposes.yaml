protocol: raft
nodes: [etcd-0.prod.internal, etcd-1.prod.internal, etcd-2.prod.internal, etcd-3.prod.internal, etcd-4.prod.internal]
duration: 5s
events:
  - {at: 1s, partition: [[others], [follower 1]], oneWay: true}
  - {at: 1.5s, crash: follower 3}
  - {at: 2s, propose: "x=1", to: leader}
  - {at: 3s, heal: all}
  - {at: 4s, restart: stopped}
