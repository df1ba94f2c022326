title: Incident 150
protocol: store
nodes: ["東京-1", "大阪-2", "서울-3", "القاهرة", "دبي", "🚀launch", "são-paulo"]
seed: 150
duration: 300s
settings: {"exchangeEvery": "1500ms", "conflicts": "lastWriterWins"}
events:
 - {"at": "24720ms", "pause": "大阪-2"}
 - {"at": "34045ms", "propose": "plan=premium0", "to": "دبي"}
 - {"at": "86762ms", "crash": "القاهرة"}
 - {"at": "87690ms", "resume": "大阪-2"}
 - {"at": "106037ms", "partition": [["🚀launch"], ["others"]], "oneWay": false}
 - {"at": "138863ms", "heal": "all"}
 - {"at": "167338ms", "note": "rollback of release 2027.01.3 begins", "of": "são-paulo"}
 - {"at": "195795ms", "pause": "são-paulo"}
 - {"at": "216156ms", "propose": "plan=gold1", "to": "القاهرة"}
 - {"at": "229243ms", "note": "on-call acknowledges the page and opens the bridge", "of": "東京-1"}
 - {"at": "231426ms", "note": "pager fires", "of": "東京-1"}
