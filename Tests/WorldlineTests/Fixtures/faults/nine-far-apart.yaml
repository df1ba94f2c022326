protocol: raft
nodes: [frankfurt-1, frankfurt-2, frankfurt-3, london-1, london-2, new-york-1, new-york-2, tokyo-1, tokyo-2]
seed: 5
duration: 1200ms
network: {loss: 5%, latency: 20ms..90ms, duplication: 10%}
settings: {electionTimeout: 150ms..200ms}
events:
 - {at: 180ms, pause: london-1}
 - {at: 500ms, resume: london-1}
 - {at: 200ms, partition: [[tokyo-1,tokyo-2],[others]]}
