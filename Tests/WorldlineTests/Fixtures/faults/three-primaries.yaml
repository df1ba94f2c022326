title: Two cuts overlap
protocol: viewstamped
nodes: [db-fra-1, db-fra-2, db-ams-1, db-ams-2, db-lon-1]
duration: 4s
events:
  - {at: 1s, partition: [[leader],[others]]}
  - {at: 1.02s, propose: "a=1", to: leader}
  - {at: 1.8s, partition: [[leader],[others]]}
  - {at: 1.82s, propose: "a=2", to: leader}
  - {at: 2.5s, heal: first}
  - {at: 2.7s, note: "switch replaced", of: db-ams-2}
  - {at: 3.2s, heal: all}
