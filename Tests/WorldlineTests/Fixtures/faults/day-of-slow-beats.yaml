title: Incident 174
protocol: raft
nodes: ["東京-1", "大阪-2", "서울-3", "القاهرة", "دبي"]
seed: 174
duration: 86400s
settings: {"heartbeat": "144000ms", "electionTimeout": "432000ms..864000ms"}
events:
 - {"at": "5446356ms", "note": "pager fires", "of": "大阪-2"}
 - {"at": "6441836ms", "propose": "cart/8841=free0", "to": "leader"}
 - {"at": "7966762ms", "pause": "東京-1"}
 - {"at": "11873716ms", "note": "on-call acknowledges the page and opens the bridge"}
 - {"at": "19800247ms", "propose": "plan=premium1", "to": "leader"}
 - {"at": "29091925ms", "propose": "cart/8841=premium3", "to": "leader"}
 - {"at": "31952951ms", "resume": "東京-1"}
 - {"at": "35588010ms", "propose": "plan=premium2", "to": "leader"}
 - {"at": "36936173ms", "pause": "دبي"}
 - {"at": "38184535ms", "resume": "دبي"}
 - {"at": "38770613ms", "partition": [["東京-1", "서울-3", "大阪-2"], ["others"]], "oneWay": false}
 - {"at": "41330608ms", "crash": "大阪-2"}
 - {"at": "41879855ms", "heal": "all"}
 - {"at": "58501879ms", "restart": "大阪-2"}
