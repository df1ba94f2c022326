title: Tuesday outage
protocol: raft
nodes: [etcd-fra-1, etcd-fra-2, etcd-dub-1, etcd-dub-2, etcd-lon-1]
duration: 5s
events:
  - {at: 600ms, note: "deploy begins"}
  - {at: 700ms, propose: "x=1", to: leader}
  - {at: 800ms, crash: leader}
  - {at: 850ms, note: "pager fires", of: etcd-dub-2}
  - {at: 860ms, note: "who leads", of: leader}
  - {at: 1500ms, restart: stopped}
  - {at: 2s, partition: [[leader, follower 1],[others]]}
  - {at: 2100ms, propose: "x=2", to: leader}
  - {at: 3s, heal: all}
  - {at: 4800ms, note: "all clear"}
