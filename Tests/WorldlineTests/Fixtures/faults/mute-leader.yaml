protocol: multi-paxos
nodes: 3
seed: 153
duration: 4s
network: {rules: [drop every message from B sent 1923ms..3320ms]}
faults: {crashes: 2, pauses: 1, partitions: 1, between: 500ms..3s, mend: 200ms..900ms}
clients:
  - {name: c1, asks: ["x={n}"], after: 50ms}
