title: Incident 42
protocol: gossip
nodes: ["etcd-0.prod.eu-central-1a", "etcd-1.prod.us-east-1b", "etcd-2.prod.ap-southeast-2", "etcd-3.prod.eu-central-1a", "etcd-4.prod.us-east-1b"]
seed: 42
duration: 300s
settings: {"round": "5000ms", "topology": "grid", "strategy": "push", "mode": "rounds"}
events:
 - {"at": "796ms", "crash": "etcd-3.prod.eu-central-1a"}
 - {"at": "953ms", "crash": "etcd-4.prod.us-east-1b"}
 - {"at": "4664ms", "partition": [["etcd-0.prod.eu-central-1a", "etcd-4.prod.us-east-1b"], ["others"]], "oneWay": false}
 - {"at": "6613ms", "partition": [["etcd-2.prod.ap-southeast-2", "etcd-0.prod.eu-central-1a", "etcd-3.prod.eu-central-1a"], ["others"]], "oneWay": false}
 - {"at": "38664ms", "heal": "all"}
 - {"at": "39152ms", "heal": "all"}
 - {"at": "44886ms", "restart": "etcd-4.prod.us-east-1b"}
 - {"at": "60603ms", "restart": "etcd-3.prod.eu-central-1a"}
 - {"at": "113560ms", "note": "pager fires"}
 - {"at": "160868ms", "note": "rollback of release 2027.01.3 begins"}
