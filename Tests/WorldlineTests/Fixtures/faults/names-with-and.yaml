protocol: gossip
nodes: ["research and dev eu", "sales and marketing us", "etcd-2.prod.ap-southeast-2", "etcd-3.prod.eu-central-1a", "etcd-4.prod.us-east-1b"]
duration: 1s
events: [{at: 50ms, partition: [["research and dev eu", "sales and marketing us"],[others]], oneWay: true}]
