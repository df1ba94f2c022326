title: Incident 91
protocol: store
nodes: ["db1", "db2", "db3", "db4", "db5"]
seed: 91
duration: 300s
settings: {"exchangeEvery": "1500ms", "conflicts": "lastWriterWins"}
events:
 - {"at": "17811ms", "note": "on-call acknowledges the page and opens the bridge", "of": "db3"}
 - {"at": "24464ms", "propose": "plan=gold2", "to": "db4"}
 - {"at": "50194ms", "crash": "db2"}
 - {"at": "60275ms", "restart": "db2"}
 - {"at": "82670ms", "partition": [["db5", "db4", "db1"], ["others"]], "oneWay": false}
 - {"at": "118648ms", "heal": "all"}
 - {"at": "144209ms", "propose": "cart/8841=trial3", "to": "db2"}
 - {"at": "148434ms", "partition": [["db3", "db4", "db5"], ["others"]], "oneWay": false}
 - {"at": "169231ms", "crash": "db5"}
 - {"at": "174709ms", "crash": "db4"}
 - {"at": "199943ms", "note": "rollback of release 2027.01.3 begins"}
 - {"at": "218700ms", "heal": "all"}
 - {"at": "243261ms", "propose": "plan=gold1", "to": "db2"}
 - {"at": "245505ms", "propose": "plan=free0", "to": "db5"}
 - {"at": "245775ms", "restart": "db4"}
 - {"at": "246366ms", "note": "all clear", "of": "db5"}
