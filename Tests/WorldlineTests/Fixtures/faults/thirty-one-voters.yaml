title: Big raft
protocol: raft
nodes: 31
seed: 6
duration: 3s
events:
 - {at: 700ms, propose: "x=1", to: leader}
 - {at: 1s, crash: leader}
 - {at: 1.1s, note: "pager fires"}
 - {at: 2s, restart: stopped}
 - {at: 2.3s, propose: "x=2", to: leader}
