protocol: raft-service
nodes: [kv-1, kv-2, kv-3, kv-4, kv-5, kv-6, kv-7]
duration: 2000ms
settings: {firstTimeouts: {kv-1: 50ms}, learners: [kv-6,kv-7], snapshotEvery: 4, reads: lease, checkQuorum: on, preVote: on}
events:
  - {at: 200ms, crash: kv-2}
  - {at: 500ms, partition: [[kv-1,kv-6,kv-7],[others]]}
  - {at: 1100ms, restart: kv-2}
  - {at: 1300ms, heal: all}
  - {at: 1600ms, propose: transfer kv-1, to: leader}
clients:
  - {name: web, asks: ["x={n}", get x], after: 80ms, beside: kv-1}
  - {name: api, asks: ["x={n}", get x], after: 100ms, beside: kv-4, nodes: [kv-4,kv-5,kv-3]}
