protocol: multi-paxos
nodes: [us-east, us-west, eu-west, eu-north, ap-south, ap-east, sa-east]
duration: 2.5s
network: {latency: 20ms..40ms, loss: 3%}
settings: {firstTimeouts: {us-east: 50ms}, electionTimeout: 300ms..600ms, heartbeat: 100ms}
events:
  - {at: 300ms, propose: "x=1", to: us-east}
  - {at: 500ms, partition: [[us-east, us-west, sa-east], [others]]}
  - {at: 520ms, propose: "x=2", to: us-east}
  - {at: 540ms, propose: "y=3", to: us-east}
  - {at: 1300ms, propose: "x=4", to: leader}
  - {at: 1330ms, crash: leader}
  - {at: 1600ms, heal: all}
