title: Shopping carts during the transatlantic cut
protocol: store
nodes: [cassandra-fra-1, cassandra-fra-2, cassandra-iad-1, cassandra-iad-2, cassandra-sin-1, cassandra-gru-1]
seed: 12
duration: 5min
settings: {preload: 100, exchangeEvery: 1s, conflicts: lastWriterWins}
events:
 - {at: 20s, propose: "user/1842/email=ann@example.org", to: cassandra-fra-1}
 - {at: 60s, partition: [[cassandra-fra-1, cassandra-fra-2],[others]]}
 - {at: 70s, propose: "user/1842/email=ann@work.example", to: cassandra-fra-2}
 - {at: 75s, propose: "user/1842/email=ann@home.example", to: cassandra-iad-1}
 - {at: 80s, crash: cassandra-sin-1}
 - {at: 85s, propose: "delete k7", to: cassandra-fra-1}
 - {at: 86s, propose: "k7=new", to: cassandra-gru-1}
 - {at: 90s, propose: "add cart milk", to: cassandra-fra-1}
 - {at: 92s, propose: "add cart tea", to: cassandra-iad-2}
 - {at: 100s, pause: cassandra-gru-1}
 - {at: 110s, note: "carrier confirms fibre cut", of: cassandra-iad-1}
 - {at: 120s, heal: all}
 - {at: 150s, resume: cassandra-gru-1}
 - {at: 200s, restart: cassandra-sin-1}
 - {at: 280s, note: "ticket closed"}
