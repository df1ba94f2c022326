protocol: raft
nodes: 3
duration: 3s
network: {latency: 40ms..42ms}
settings: {firstTimeouts: {A: 50ms}, checkQuorum: on}
events:
  - {at: 1000ms, propose: x=1, to: A}
  - {at: 1060ms, partition: [[A],[B,C]]}
