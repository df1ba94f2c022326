protocol: raft
nodes: [A,B,C,D,E]
duration: 5s
events:
  - {at: 500ms, crash: E}
  - {at: 600ms, restart: E}
  - {at: 700ms, crash: E}
  - {at: 800ms, restart: E}
  - {at: 900ms, crash: E}
  - {at: 1s, restart: E}
  - {at: 1.5s, propose: voters A B C, to: A}
  - {at: 3s, crash: leader}
