# The client finds the primary down and asks the next replica, which waits in vain for the command to be proposed.
title: The primary crashes
summary: A crashes between two commands, and the view of B commits the second
protocol: pbft
nodes: [A, B, C, D]
seed: 7
duration: 800ms
events:
  - {at: 10ms, propose: "x=1", to: A}
  - {at: 100ms, crash: A}
  - {at: 110ms, propose: "y=2", to: A}
expect:
  - commit "y=2" on a majority
  - no violations
