protocol: raft
nodes: [etcd-1, etcd-2, etcd-3, etcd-4, etcd-5, etcd-6]
seed: 53575
duration: 2000ms
network: {latency: 5ms..15ms, loss: 1%}
events:
  - {at: 680ms, partition: [[leader], [others]]}
  - {at: 726ms, propose: x=1, to: leader}
  - {at: 842ms, crash: leader}
  - {at: 1141ms, propose: x=2, to: leader}
  - {at: 1293ms, heal: all}
  - {at: 1477ms, restart: stopped}
  - {at: 1681ms, propose: x=3, to: leader}
