protocol: raft-service
network: {latency: 1ms..3ms}
settings:
  heartbeat: 100ms
  electionTimeout: 1s..2s
  preVote: on
  checkQuorum: on
  quorumCheck: 1s..1s
  reads: readIndex
nodes: [ip-10-0-1-17.ec2.internal, ip-10-0-2-17.ec2.internal, ip-10-0-3-17.ec2.internal, ip-10-0-4-17.ec2.internal, ip-10-0-5-17.ec2.internal]
seed: 367
duration: 21000ms
clients:
  - {name: [api, web], asks: ["x={n}", get x], after: 600ms, patience: 900ms}
events:
  - {at: 5400ms, crash: follower 3}
  - {at: 6000ms, partition: [[leader, follower 1],[others]]}
  - {at: 9600ms, pause: leader}
  - {at: 12000ms, heal: all}
  - {at: 13800ms, resume: stopped}
  - {at: 15000ms, restart: stopped}
