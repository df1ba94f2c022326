title: Cart service, zone outage
protocol: store
nodes: [store-0.store-headless.prod-eu-west.svc.cluster.local, store-1.store-headless.prod-eu-west.svc.cluster.local, store-0.store-headless.prod-us-east.svc.cluster.local, store-1.store-headless.prod-us-east.svc.cluster.local, backup-frankfurt.example.com]
duration: 3s
events:
  - {at: 20ms, propose: "x=1", to: store-0.store-headless.prod-eu-west.svc.cluster.local}
  - {at: 600ms, partition: [[others], [store-0.store-headless.prod-us-east.svc.cluster.local, backup-frankfurt.example.com]]}
  - {at: 650ms, propose: "x=2", to: store-1.store-headless.prod-eu-west.svc.cluster.local}
  - {at: 700ms, propose: "x=3", to: store-0.store-headless.prod-us-east.svc.cluster.local}
  - {at: 800ms, crash: store-1.store-headless.prod-us-east.svc.cluster.local}
  - {at: 900ms, note: "pager goes off", of: store-1.store-headless.prod-eu-west.svc.cluster.local}
  - {at: 950ms, propose: "y=1", to: store-0.store-headless.prod-eu-west.svc.cluster.local}
  - {at: 1.2s, heal: all}
  - {at: 2s, restart: stopped}
figure: convergence
