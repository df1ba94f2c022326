protocol: quorum-store
nodes: 3
duration: 1s
network: {latency: 20ms}
settings: {writes: 1, reads: 1, flaws: [forgetsWrites]}
events:
 - {at: 100ms, propose: x=1, to: A}
 - {at: 105ms, crash: A}
