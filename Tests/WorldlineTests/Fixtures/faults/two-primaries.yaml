protocol: viewstamped
nodes: 3
duration: 1s
events:
 - {at: 10ms, propose: x=1, to: A}
 - {at: 400ms, propose: x=2, to: B}
 - {at: 200ms, partition: [[A],[others]]}
