# memberlist's DefaultLANConfig, as Consul has it: a probe every second, 500 ms for the answer, three helpers, four seconds of suspicion in
# a group of up to ten, and a full exchange every 30 s. Its gossip between probes and Lifeguard's longer suspicions are left out.
title: "Consul's gossip: a member crashes"
summary: one of five members crashes, with the timings that memberlist has on a LAN
protocol: swim
nodes: [A, B, C, D, E]
seed: 7
duration: 14s
network: {latency: 1ms..3ms}
settings: {period: 1s, pingTimeout: 500ms, helpers: 3, suspicion: 4s, syncEvery: 30}
events:
  - {at: 2s, crash: E}
expect:
  - no violations
