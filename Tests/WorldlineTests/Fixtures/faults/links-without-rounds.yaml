protocol: gossip
nodes: [gw, core-1, core-2, rack-a, rack-b, rack-c, db-1, db-2, db-3, island-1, island-2]
seed: 2
duration: 3s
settings: {strategy: push-pull, mode: events, edges: [gw--core-1, gw--core-2, core-1--rack-a, core-1--rack-b, core-2--rack-b, core-2--rack-c, rack-a--db-1, rack-b--db-2, rack-c--db-3, db-1--db-2, island-1--island-2]}
figure: spread
