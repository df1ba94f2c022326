# A tells B and D of the command, and C that there is none. The two and A are a quorum, and C hears in the end what the others have executed.
title: A primary that says two things
summary: A proposes x=1 to B and D and a no-op to C, and no two honest replicas execute different ones
protocol: pbft
nodes: [A, B, C, D]
seed: 7
duration: 600ms
settings: {lies: {A: equivocate}}
events:
  - {at: 10ms, propose: "x=1", to: A}
expect:
  - no violations
