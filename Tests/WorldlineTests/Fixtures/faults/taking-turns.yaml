protocol: raft
nodes: 5
duration: 2s
network: {latency: 10ms}
events: [{at: 500ms, crash: A},{at: 500ms, crash: E},{at: 600ms, crash: C},{at: 700ms, propose: x, to: D},{at: 800ms, crash: B},{at: 810ms, restart: C}]
