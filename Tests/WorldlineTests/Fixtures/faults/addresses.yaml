protocol: store
nodes: [eu-west-1a, eu-west-1b, eu-west-1c, us-east-1a, us-east-1b, us-east-1c, ap-south-1a]
seed: 9
duration: 3s
settings: {exchangeEvery: 150ms, conflicts: lastWriterWins}
events:
  - {at: 20ms, propose: "email=alice@example.com", to: eu-west-1a}
  - {at: 600ms, partition: [[eu-west-1a, eu-west-1b, eu-west-1c], [others]]}
  - {at: 700ms, propose: "email=alice@example.org", to: eu-west-1b}
  - {at: 800ms, propose: "email=alice@example.net", to: us-east-1b}
  - {at: 1s, crash: ap-south-1a}
  - {at: 1.6s, heal: all}
figure: convergence
