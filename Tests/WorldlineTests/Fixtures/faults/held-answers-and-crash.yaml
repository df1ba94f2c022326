protocol: raft-service
nodes: 5
duration: 2s
settings: {firstTimeouts: {A: 50ms}, checkQuorum: on, preVote: on}
network: {rules: ["hold every message to A sent 500ms..1500ms until the next nothing"]}
events:
  - {at: 200ms, propose: x=1, to: A}
  - {at: 520ms, propose: x=2, to: A}
  - {at: 1700ms, propose: x=4, to: leader}
  - {at: 600ms, crash: E}
  - {at: 600ms, propose: x=3, to: A}
