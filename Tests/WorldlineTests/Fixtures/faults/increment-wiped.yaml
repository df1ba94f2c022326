protocol: crdt
nodes: 5
duration: 1500ms
events:
  - {at: 20ms, propose: "n+=1", to: A}
  - {at: 400ms, partition: [[E], [others]]}
  - {at: 480ms, propose: "n+=5", to: E}
  - {at: 600ms, crash: E}
  - {at: 650ms, wipe: E}
  - {at: 700ms, restart: E}
  - {at: 800ms, heal: all}
