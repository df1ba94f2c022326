title: Payments cluster, Tuesday night
protocol: raft
nodes: [etcd-0.prod.eu-west-1.internal, etcd-1.prod.eu-west-1.internal, etcd-0.prod.us-east-2.internal, etcd-1.prod.us-east-2.internal, witness.ap-south-1.internal]
seed: 4182
duration: 10min
settings: {electionTimeout: 1s..2s, heartbeat: 250ms}
events:
 - {at: 100s, note: deploy 4711 begins}
 - {at: 300s, crash: leader}
 - {at: 303s, note: pager goes off, of: witness.ap-south-1.internal}
 - {at: 305s, restart: stopped}
 - {at: 308s, partition: [[leader, follower 1],[others]]}
 - {at: 309s, propose: x=1, to: leader}
 - {at: 316s, heal: all}
 - {at: 320s, propose: x=2, to: leader}
 - {at: 500s, note: all clear}
