title: Shopping cart
protocol: quorum-store
nodes: [cassandra-01, cassandra-02, cassandra-03, cassandra-04, cassandra-05, cassandra-06, cassandra-07]
seed: 5
duration: 1s
settings: {copies: 5, reads: 2, writes: 3}
clients:
 - {name: c1, asks: ["x={n}", get x, "y={n}", get y], after: 40ms, count: 8}
 - {name: c2, asks: [get x, get y], after: 70ms, count: 4, nodes: [cassandra-05]}
events:
 - {at: 150ms, crash: cassandra-03}
 - {at: 200ms, note: "rack power"}
figure: quorums
