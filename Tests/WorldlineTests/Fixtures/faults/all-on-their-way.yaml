protocol: gossip
nodes: 20
duration: 1900ms
network: {latency: 2s..2100ms}
settings: {mode: events, strategy: push-pull, round: 20ms}
