protocol: paxos
nodes: 7
duration: 600ms
events:
  - {at: 10ms, propose: x, to: A}
  - {at: 5ms, crash: B}
  - {at: 38ms, partition: [[others],[A]], oneWay: true}
  - {at: 100ms, pause: C}
