protocol: gossip
nodes: 36
seed: 2
duration: 5s
settings: {topology: grid, strategy: push-pull, source: 14, lies: {15: equivocate}}
events:
 - {at: 0ms, crash: 20}
 - {at: 400ms, partition: [[0,1,2,3,4,5,6,7,8,9,10,11],[others]]}
 - {at: 1200ms, heal: all}
