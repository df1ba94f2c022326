{protocol: failure-detector, nodes: 6, duration: 2s, events: [{at: 100ms, propose: x=1, to: A},{at: 900ms, crash: C}]}
