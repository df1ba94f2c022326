protocol: pbft
nodes: 7
duration: 2s
events:
 - {at: 100ms, crash: G}
 - {at: 100ms, crash: F}
 - {at: 100ms, crash: E}
 - {at: 1500ms, crash: D}
