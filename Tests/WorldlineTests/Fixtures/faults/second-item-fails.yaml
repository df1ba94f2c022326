protocol: plumtree
nodes: [web-eu-01, web-eu-02, web-eu-03, web-eu-04, web-us-01, web-us-02, web-us-03, web-us-04, web-ap-01, web-ap-02, web-ap-03, web-ap-04, db-1, db-2]
seed: 5
duration: 5s
network: {latency: 5ms..25ms, loss: 2%}
events:
  - {at: 3s, propose: m1, to: web-eu-01}
  - {at: 3200ms, crash: web-us-02}
  - {at: 3250ms, pause: db-1}
  - {at: 3280ms, partition: [[web-ap-01, web-ap-02],[others]]}
  - {at: 3300ms, propose: m2, to: web-eu-03}
  - {at: 3700ms, heal: all}
  - {at: 3800ms, resume: db-1}
figure: spread
