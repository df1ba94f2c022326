title: GC pause during a netsplit
protocol: raft
nodes: [kv-1.prod.example.net, kv-2.prod.example.net, kv-3.prod.example.net, kv-4.prod.example.net, kv-5.prod.example.net, kv-6.prod.example.net, kv-7.prod.example.net]
duration: 4s
events:
  - {at: 800ms, propose: "x=1", to: leader}
  - {at: 1s, partition: [[leader, follower 1], [others]]}
  - {at: 1.05s, propose: "x=2", to: leader}
  - {at: 1.9s, pause: leader}
  - {at: 2.6s, heal: all}
  - {at: 3s, resume: stopped}
  - {at: 3.5s, propose: "x=3", to: leader}
