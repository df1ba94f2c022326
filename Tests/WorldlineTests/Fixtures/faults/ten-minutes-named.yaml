title: Ten minutes in prod
protocol: raft
nodes: [etcd-eu-west-1a, etcd-eu-west-1b, etcd-eu-west-1c, etcd-us-east-1a, etcd-us-east-1b, etcd-ap-south-1a, etcd-ap-south-1b]
duration: 10min
settings: {heartbeat: 500ms, electionTimeout: 1500ms..3s}
events:
 - {at: 100s, note: "deploy starts"}
 - {at: 200s, crash: leader}
 - {at: 205s, partition: [[leader, follower 1],[others]]}
 - {at: 206s, note: "pager", of: etcd-us-east-1a}
 - {at: 212s, restart: stopped}
 - {at: 216s, heal: all}
 - {at: 500s, crash: follower 1}
