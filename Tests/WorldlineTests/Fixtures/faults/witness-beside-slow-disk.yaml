protocol: raft-service
nodes: [east1, east2, west1, west2, arbiter]
duration: 2.5s
settings: {firstTimeouts: {east1: 50ms}, witnesses: [arbiter], preVote: on, checkQuorum: on}
machines: {disk: 2ms..4ms}
events:
  - {at: 300ms, partition: [[east1, east2], [west1, west2]]}
  - {at: 400ms, propose: "x=1", to: east1}
  - {at: 600ms, disk: slow by 400ms, of: east2}
  - {at: 650ms, propose: "x=2", to: east1}
  - {at: 1200ms, crash: east1}
  - {at: 1800ms, heal: all}
  - {at: 2300ms, propose: get x, to: leader}
