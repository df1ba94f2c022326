# B and C suspect A after 80 ms of silence; then both trust B.
title: The trusted node crashes
summary: A crashes in the middle of its ballot, and B takes over once it suspects A
protocol: omega-paxos
nodes: [A, B, C]
seed: 7
duration: 1s
events:
  - {at: 10ms, propose: x, to: A}
  - {at: 18ms, crash: A}
  - {when: every node decides, after: 10ms, stop: run}
expect: [no violations, decide x on B]
