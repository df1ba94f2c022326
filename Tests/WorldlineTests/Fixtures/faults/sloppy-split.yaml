protocol: quorum-store
nodes: [riak-1, riak-2, riak-3, riak-4, riak-5, riak-6]
duration: 1500ms
settings: {sloppy: on}
events:
  - {at: 300ms, partition: [[riak-1,riak-2,riak-3],[others]]}
  - {at: 500ms, crash: riak-5}
  - {at: 900ms, heal: all}
  - {at: 1100ms, restart: riak-5}
clients:
  - {name: web, asks: ["x={n}", get x], after: 80ms, beside: riak-1}
  - {name: api, asks: ["x={n}", get x], after: 100ms, beside: riak-4, nodes: [riak-4,riak-5,riak-3]}
