protocol: gossip
nodes: [A,B,C,D,E,F,G,H,I,J]
duration: 3s
settings:
  strategy: push
  source: A
  edges: [A--B, B--C, C--D, D--E, E--F, F--G, G--H, H--I, I--J]
