# The study day's question: C sends damaged and conflicting messages. How do A and B detect it?
title: A node that lies among three
summary: C damages messages and tells A and B different values; they compare what it signed, convict it and ignore it
protocol: attested-gossip
nodes: [A, B, C]
seed: 7
duration: 140ms
network: {latency: 8ms..14ms}
settings:
  signatures: on
  exchange: 500ms
  lies: {C: [corrupt, equivocate]}
events:
  - {at: 10ms, propose: "x=1", to: C}
  - {at: 60ms, propose: "y=5", to: C}
  - {at: 105ms, propose: "z=9", to: C}
expect:
  - C is detected by A within 100ms
  - C is detected by B within 100ms
  - no honest node is accused
  - no violations
