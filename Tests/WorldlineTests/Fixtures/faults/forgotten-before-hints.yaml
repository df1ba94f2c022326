protocol: quorum-store
nodes: 5
duration: 1s
network: {latency: 5ms}
settings: {writes: 1, reads: 1, sloppy: on, flaws: [forgetsWrites]}
events:
 - {at: 50ms, partition: [[B,D],[others]]}
 - {at: 100ms, propose: x=1, to: A}
 - {at: 120ms, crash: E}
