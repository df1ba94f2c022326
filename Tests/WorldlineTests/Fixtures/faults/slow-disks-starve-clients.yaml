protocol: raft
nodes: [A,B,C,D,E]
seed: 2
duration: 4s
settings: {firstTimeouts: {A: 50ms}}
machines: {disk: 2ms}
clients:
  - {name: w, asks: ["x={n}"], after: 100ms, start: 200ms}
events:
  - {at: 800ms, disk: slow by 900ms, of: C}
  - {at: 800ms, disk: slow by 900ms, of: D}
  - {at: 1s, crash: E}
  - {at: 2.5s, disk: sound, of: C}
  - {at: 2.5s, disk: sound, of: D}
  - {at: 3s, wipe: E}
  - {at: 3.1s, restart: E}
