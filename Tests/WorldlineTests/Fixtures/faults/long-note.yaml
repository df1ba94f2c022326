protocol: raft
nodes: 3
duration: 300ms
events:
  - {at: 225ms, note: "Disk replaced. Do NOT restart this node before the RAID has been rebuilt, or the log is lost. Ask the storage team first, they have the ticket and know what the vendor said about the firmware.", of: B}
