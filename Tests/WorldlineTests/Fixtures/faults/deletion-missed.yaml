protocol: quorum-store
nodes: 3
duration: 1s
settings: {writes: 1, reads: 1, flaws: [forgetsWrites]}
events:
 - {at: 50ms, partition: [[A],[others]]}
 - {at: 100ms, propose: delete x, to: A}
 - {at: 20ms, propose: x=1, to: A}
 - {at: 300ms, heal: all}
