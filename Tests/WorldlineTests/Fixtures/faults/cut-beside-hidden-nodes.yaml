protocol: raft
nodes: 7
seed: 14
duration: 4s
network: {rules: [drop every message to E sent 1106ms..2039ms, drop every message from D sent 1753ms..2371ms]}
faults: {crashes: 2, pauses: 1, partitions: 1, between: 500ms..3s, mend: 200ms..900ms}
