protocol: quorum-store
nodes: 5
duration: 600ms
events: [{at: 10ms, propose: x=1, to: A},{at: 12ms, crash: A},{at: 100ms, propose: get x, to: B},{at: 200ms, restart: A},{at: 250ms, pause: C},{at: 260ms, propose: x=2, to: C},{at: 400ms, resume: C}]
