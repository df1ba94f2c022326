protocol: raft
nodes: 3
duration: 300ms
events:
  - {at: 200ms, note: "see https://status.example.org/incidents/2027-01-01/timeline#first-election"}
