protocol: raft-service
nodes: [s1, s2, s3, s4, s5]
duration: 2s
settings: {firstTimeouts: {s1: 50ms}, voters: [s1, s2, s3], preVote: on}
events:
  - {at: 200ms, propose: learner s4, to: s1}
  - {at: 300ms, propose: learner s5, to: s1}
  - {at: 400ms, partition: [[s1, s4, s5], [s2, s3]]}
  - {at: 450ms, propose: "x=1", to: s1}
  - {at: 500ms, propose: promote s4, to: s1}
  - {at: 900ms, propose: "x=2", to: leader}
  - {at: 1000ms, crash: s3}
  - {at: 1300ms, heal: all}
  - {at: 1800ms, propose: "x=3", to: leader}
