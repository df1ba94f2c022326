protocol: raft-service
nodes: 6
seed: 28
duration: 3s
settings: {voters: [A, B, C], reads: lease, snapshotEvery: 4, checkQuorum: on}
clients:
  - {name: c1, asks: ["x={n}", get x], after: 80ms}
events:
  - {at: 500ms, propose: voters A B C D E, to: leader}
  - {at: 900ms, crash: follower 1}
  - {at: 1300ms, propose: voters D E F, to: leader}
  - {at: 1900ms, restart: stopped}
  - {at: 2200ms, crash: leader}
