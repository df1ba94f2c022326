protocol: viewstamped
nodes: [A, B, C, D, E, F, G, H, I]
seed: 5397
duration: 3000ms
events:
  - {at: 1228ms, crash: C}
