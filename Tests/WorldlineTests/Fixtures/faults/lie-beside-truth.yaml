protocol: attested-gossip
nodes: [validator-frankfurt, validator-virginia, validator-singapore, validator-saopaulo, observer-sydney, observer-london, relay-tokyo]
seed: 61
duration: 1s
settings: {signatures: on, lies: {relay-tokyo: equivocate}}
events:
 - {at: 10ms, propose: x=1, to: relay-tokyo}
 - {at: 30ms, propose: y=1, to: observer-london}
