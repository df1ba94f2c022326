protocol: raft-service
nodes: [n1, n2, n3, n4, n5]
duration: 1.6s
network: {links: [{between: [n1, n3], latency: 80ms..90ms}]}
settings: {firstTimeouts: {n1: 50ms}, preVote: on, checkQuorum: on}
events:
  - {at: 250ms, propose: "x=1", to: n1}
  - {at: 400ms, propose: transfer n2, to: n1}
  - {at: 402ms, crash: n2}
  - {at: 450ms, propose: "x=2", to: n1}
  - {at: 800ms, propose: transfer n3, to: n1}
  - {at: 850ms, partition: [[n4], [others]], oneWay: true}
  - {at: 1200ms, restart: n2}
  - {at: 1300ms, propose: "x=3", to: leader}
  - {at: 830ms, propose: "y=9", to: n1}
  - {at: 1060ms, propose: "z=9", to: n3}
