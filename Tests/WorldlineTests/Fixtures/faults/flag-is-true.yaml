protocol: raft
nodes: [ip-10-0-101-17.eu-central-1.compute.internal, ip-10-0-101-171.eu-central-1.compute.internal, ip-10-0-102-17.eu-central-1.compute.internal]
duration: 1500ms
events:
  - {at: 400ms, propose: "config/feature/checkout/enabled=true", to: leader}
  - {at: 500ms, crash: leader}
  - {at: 900ms, propose: "config/feature/checkout/enabled=false", to: leader}
